package io.quorate.log.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A storage that throws a given exception, even one that only a bug would cause. Any thread. */
public final class FaultyStorage implements Storage {

  private final Storage storage;
  private volatile @Nullable Fault fault;

  private record Fault(String operation, Throwable bug) {}

  public FaultyStorage(Storage storage) {
    this.storage = storage;
  }

  /**
   * Throws the exception at an operation from now on.
   *
   * @param operation beginning of the operation's name and file, such as "fsync segment"
   */
  public void breakAt(String operation, Throwable bug) {
    fault = new Fault(operation, bug);
  }

  /** Stops throwing. */
  public void repair() {
    fault = null;
  }

  private void check(String operation) throws IOException {
    Fault current = fault;
    if (current == null || !operation.startsWith(current.operation())) {
      return;
    }
    if (current.bug() instanceof Error error) {
      throw error;
    }
    if (current.bug() instanceof RuntimeException exception) {
      throw exception;
    }
    if (current.bug() instanceof IOException failure) {
      throw failure;
    }
  }

  private StorageFile checked(String name, StorageFile file) {
    return new StorageFile() {
      @Override
      public int read(ByteBuffer into, long offset) throws IOException {
        return file.read(into, offset);
      }

      @Override
      public void write(ByteBuffer bytes, long offset) throws IOException {
        file.write(bytes, offset);
      }

      @Override
      public void truncate(long sizeBytes) throws IOException {
        file.truncate(sizeBytes);
      }

      @Override
      public void fsync() throws IOException {
        check("fsync " + name);
        file.fsync();
      }

      @Override
      public long sizeBytes() throws IOException {
        return file.sizeBytes();
      }

      @Override
      public void close() throws IOException {
        file.close();
      }
    };
  }

  @Override
  public String name() {
    return storage.name();
  }

  @Override
  public List<String> list() throws IOException {
    check("list");
    return storage.list();
  }

  @Override
  public boolean lock() throws IOException {
    return storage.lock();
  }

  @Override
  public StorageFile create(String file) throws IOException {
    check("create " + file);
    return checked(file, storage.create(file));
  }

  @Override
  public StorageFile open(String file) throws IOException {
    return checked(file, storage.open(file));
  }

  @Override
  public StorageFile openToRead(String file) throws IOException {
    return storage.openToRead(file);
  }

  @Override
  public long modifiedMillis(String file) throws IOException {
    return storage.modifiedMillis(file);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    check("rename " + from);
    storage.rename(from, to);
  }

  @Override
  public void createSubdirectory(String name) throws IOException {
    storage.createSubdirectory(name);
  }

  @Override
  public void moveInto(String subdirectory, List<String> files) throws IOException {
    storage.moveInto(subdirectory, files);
  }

  @Override
  public void deleteSubdirectory(String name, Predicate<String> files) throws IOException {
    storage.deleteSubdirectory(name, files);
  }

  @Override
  public void delete(String file) throws IOException {
    check("delete " + file);
    storage.delete(file);
  }

  @Override
  public void fsyncDirectory() throws IOException {
    storage.fsyncDirectory();
  }

  @Override
  public long usableBytes() throws IOException {
    return storage.usableBytes();
  }

  @Override
  public void close() throws IOException {
    storage.close();
  }
}
