package io.quorate.log.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Read access to the files of one directory. */
public interface StoredFiles {

  /** Where the files are, for messages. */
  String name();

  /** Names of the files, in no particular order. */
  List<String> list() throws IOException;

  /** Opens an existing file for reading only. */
  StorageFile openToRead(String file) throws IOException;

  /** Reads the start of an existing file. The buffer's limit is the number of bytes read. */
  default ByteBuffer read(String file, int maxBytes) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(maxBytes);
    try (StorageFile in = openToRead(file)) {
      in.read(bytes, 0);
    }
    return bytes.flip();
  }

  /** The modification time of a file. */
  long modifiedMillis(String file) throws IOException;
}
