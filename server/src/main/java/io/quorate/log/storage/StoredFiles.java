package io.quorate.log.storage;

import java.io.IOException;
import java.util.List;

/** Read access to the files of one directory. */
public interface StoredFiles {

  /** Where the files are, for messages. */
  String name();

  /** Names of the files, in no particular order. */
  List<String> list() throws IOException;

  /** Opens an existing file for reading only. */
  StorageFile openToRead(String file) throws IOException;

  /** The modification time of a file. */
  long modifiedMillis(String file) throws IOException;
}
