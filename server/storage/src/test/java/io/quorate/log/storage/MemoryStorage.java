package io.quorate.log.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory directory that can lose whatever a real one may lose. In a machine crash, each dirty
 * sector is lost, kept or torn, and each directory change since the last fsync is lost or kept
 * independently; a renamed file then has one of its two names. After a failed fsync, the bytes are
 * still readable but never reach the disk, as on Linux.
 */
public final class MemoryStorage implements Storage {

  /** The machine crashed in the middle of an operation. */
  public static final class SimulatedCrash extends Error {
    private static final long serialVersionUID = 1;

    SimulatedCrash() {
      super("the machine died");
    }
  }

  private record NameChange(MemoryFile file, @Nullable String added, @Nullable String removed) {}

  private final Random random;
  private final Map<String, MemoryFile> names = new TreeMap<>();
  private final Map<String, MemoryFile> durableNames = new TreeMap<>();
  private final List<NameChange> unsynced = new ArrayList<>();
  private final Set<MemoryFile> refusedFsync = new HashSet<>();

  /** A file in the subdirectory at index i is stored as "i/name", which survives a rename. */
  private final List<MemoryFile> subdirectories = new ArrayList<>();

  private long capacityBytes = Long.MAX_VALUE;
  private long operationsLeft = Long.MAX_VALUE;
  private boolean copiesOnWrite;
  private boolean supportsDirectIo;
  private long directWrites;

  /** Number of writes, which serves as the clock. */
  private long writes;

  private int failFsyncs;
  private int failWrites;
  private boolean hasFailed;
  private boolean locked;

  /** Number of starts: files opened before the last one cannot be used any more. */
  private int boot;

  public MemoryStorage(long seed) {
    this.random = new Random(seed);
  }

  /** Limits the total size of all files. */
  public void setCapacityBytes(long bytes) {
    capacityBytes = bytes;
  }

  /**
   * Makes every write allocate new space, even inside a file; an fsync or a delete may then find
   * the disk full.
   */
  public void setCopiesOnWrite(boolean copies) {
    copiesOnWrite = copies;
  }

  /**
   * Allows direct writes, unless the storage copies on write. Until an fsync they are in the disk's
   * cache, which a crash treats like the page cache.
   */
  public void setSupportsDirectIo(boolean supports) {
    supportsDirectIo = supports;
  }

  public long directWrites() {
    return directWrites;
  }

  /** Whether the capacity is limited, so that writes may find the disk full. */
  public boolean isCapacityLimited() {
    return capacityBytes < Long.MAX_VALUE;
  }

  /** Whether an fsync has failed for lack of space, and none of that file has succeeded since. */
  public boolean hasRefusedFsync() {
    return !refusedFsync.isEmpty();
  }

  /** Whether a write or an fsync of this process has failed, other than for lack of space. */
  public boolean hasFailed() {
    return hasFailed;
  }

  /** Lets the machine crash after so many write operations. */
  public void crashAfter(long operations) {
    operationsLeft = operations;
  }

  /** Makes that many fsyncs fail, of files or of the directory. */
  public void failFsyncs(int fsyncs) {
    failFsyncs = fsyncs;
  }

  /** Lets that many writes fail. */
  public void failWrites(int writes) {
    failWrites = writes;
  }

  /** Kills the process; what it wrote stays, fsynced or not. */
  public void kill() {
    boot++;
    refusedFsync.clear();
    locked = false;
    hasFailed = false;
    failFsyncs = 0;
    failWrites = 0;
    operationsLeft = Long.MAX_VALUE;
  }

  /** Kills the process or crashes the machine, depending on the seed. */
  public void killOrCrash(int seed) {
    if (seed % 4 == 0) {
      kill();
    } else {
      crash();
    }
  }

  /** Crashes the machine and starts it again. */
  public void crash() {
    kill();
    for (NameChange change : unsynced) {
      if (random.nextBoolean()) {
        apply(change);
      }
    }
    unsynced.clear();
    names.clear();
    names.putAll(durableNames);
    names.values().forEach(file -> file.crash(random));
  }

  private void apply(NameChange change) {
    if (change.added() != null) {
      durableNames.put(change.added(), change.file());
    }
    if (change.removed() != null && durableNames.get(change.removed()) == change.file()) {
      durableNames.remove(change.removed());
    }
  }

  /** A copy of a file's bytes, to check or to damage. */
  public byte[] bytes(String file) {
    return lookUp(file).copy();
  }

  /** Replaces a file's bytes, on the disk too. */
  public void replace(String file, byte[] bytes) {
    MemoryFile replacement = new MemoryFile(bytes);
    replacement.changed(++writes);
    names.put(file, replacement);
    durableNames.put(file, replacement);
  }

  /** Copies all files as they can be read now; the copy is completely durable. */
  public MemoryStorage copy() {
    return copy(0);
  }

  /** The same with a seed, which decides what a crash loses. */
  public MemoryStorage copy(long seed) {
    MemoryStorage copy = new MemoryStorage(seed);
    names.forEach((name, file) -> copy.replace(name, file.copy()));
    return copy;
  }

  @Override
  public String name() {
    return "memory";
  }

  @Override
  public List<String> list() {
    return names.keySet().stream().filter(name -> !name.contains("/")).toList();
  }

  @Override
  public boolean lock() {
    boolean free = !locked;
    locked = true;
    return free;
  }

  @Override
  public StorageFile create(String file) {
    countOperation();
    MemoryFile created = new MemoryFile(new byte[0]);
    created.markSizeUnsynced();
    link(file, created);
    return new Handle(created, boot);
  }

  @Override
  public StorageFile open(String file) {
    return new Handle(lookUp(file), boot);
  }

  @Override
  public @Nullable StorageFile openDirect(String file) {
    return supportsDirectIo && !copiesOnWrite ? new DirectHandle(lookUp(file), boot) : null;
  }

  @Override
  public int blockBytes() {
    return MemoryFile.SECTOR_BYTES;
  }

  @Override
  public StorageFile openToRead(String file) {
    return open(file);
  }

  @Override
  public long modifiedMillis(String file) {
    return lookUp(file).changed();
  }

  private MemoryFile lookUp(String file) {
    MemoryFile found = names.get(storedName(file));
    if (found == null) {
      throw new IllegalStateException(file + " does not exist");
    }
    return found;
  }

  @Override
  public void rename(String from, String to) {
    countOperation();
    MemoryFile file = lookUp(from);
    names.remove(from);
    names.put(to, file);
    unsynced.add(new NameChange(file, to, from));
  }

  @Override
  public void createSubdirectory(String name) throws IOException {
    create(name).close();
    subdirectories.add(lookUp(name));
  }

  @Override
  public void moveInto(String subdirectory, List<String> files) throws IOException {
    files.forEach(file -> rename(file, storedName(subdirectory + "/" + file)));
    fsyncDirectory();
  }

  @Override
  public void deleteSubdirectory(String name, Predicate<String> files) throws IOException {
    String prefix = storedName(name + "/");
    for (String file : List.copyOf(names.keySet())) {
      if (file.startsWith(prefix) && files.test(file.substring(prefix.length()))) {
        delete(file);
      }
    }
    if (names.keySet().stream().noneMatch(file -> file.startsWith(prefix))) {
      delete(name);
    }
  }

  private String storedName(String path) {
    int slash = path.indexOf('/');
    return slash < 0
        ? path
        : subdirectories.indexOf(lookUp(path.substring(0, slash))) + path.substring(slash);
  }

  private void link(String name, MemoryFile file) {
    names.put(name, file);
    unsynced.add(new NameChange(file, name, null));
  }

  @Override
  public void delete(String file) throws NoSpaceException {
    countOperation();
    if (copiesOnWrite && isCapacityLimited() && random.nextInt(8) == 0) {
      throw new NoSpaceException("planted: no space to delete it");
    }
    MemoryFile deleted = names.remove(file);
    if (deleted != null) {
      unsynced.add(new NameChange(deleted, null, file));
    }
  }

  @Override
  public void fsyncDirectory() throws IOException {
    countOperation();
    if (failFsyncs > 0) {
      failFsyncs--;
      throw failure("the directory fsync fails");
    }
    unsynced.forEach(this::apply);
    unsynced.clear();
  }

  @Override
  public long usableBytes() {
    return Math.max(0, capacityBytes - usedBytes());
  }

  /** The space that all files take, which excludes their holes. */
  public long usedBytes() {
    return names.values().stream().mapToLong(MemoryFile::allocatedBytes).sum();
  }

  @Override
  public void close() {
    locked = false;
  }

  /** Whether a file of this name exists. */
  public boolean has(String file) {
    return names.containsKey(file);
  }

  private IOException failure(String what) {
    hasFailed = true;
    return new IOException("planted: " + what);
  }

  private void countOperation() {
    if (operationsLeft-- <= 0) {
      throw new SimulatedCrash();
    }
  }

  private final class DirectHandle extends Handle {
    DirectHandle(MemoryFile file, int opened) {
      super(file, opened);
    }

    @Override
    public void write(ByteBuffer bytes, long offset) throws IOException {
      int block = blockBytes();
      if (offset % block != 0
          || bytes.remaining() % block != 0
          || bytes.alignmentOffset(bytes.position(), block) != 0) {
        throw new IOException("a direct write is not aligned");
      }
      directWrites++;
      super.write(bytes, offset);
    }
  }

  private class Handle implements StorageFile {
    private final MemoryFile file;
    private final int opened;

    Handle(MemoryFile file, int opened) {
      this.file = file;
      this.opened = opened;
    }

    @Override
    public int read(ByteBuffer into, long offset) {
      return file.read(into, offset);
    }

    @Override
    public void write(ByteBuffer bytes, long offset) throws IOException {
      checkBoot();
      if (operationsLeft == 0) {
        file.write(bytes.limit(bytes.position() + bytes.remaining() / 2), offset);
      }
      countOperation();
      if (failWrites > 0) {
        failWrites--;
        throw failure("a write fails");
      }
      long from = copiesOnWrite ? offset : Math.max(offset, file.size());
      if (offset + bytes.remaining() - from > usableBytes()) {
        throw new NoSpaceException("planted: no space");
      }
      file.write(bytes, offset);
      file.changed(++writes);
    }

    @Override
    public void truncate(long sizeBytes) {
      checkBoot();
      countOperation();
      file.truncate((int) sizeBytes);
    }

    @Override
    public void fsync() throws IOException {
      checkBoot();
      countOperation();
      if (failFsyncs > 0) {
        failFsyncs--;
        file.loseUnsynced(random);
        throw failure("an fsync fails");
      }
      if (copiesOnWrite && isCapacityLimited() && random.nextInt(4) == 0) {
        refusedFsync.add(file);
        file.loseUnsynced(random);
        throw new NoSpaceException("planted: no space for the fsync");
      }
      file.fsync();
      refusedFsync.remove(file);
    }

    private void checkBoot() {
      if (opened != boot) {
        throw new IllegalStateException("used by a process that is gone");
      }
    }

    @Override
    public long sizeBytes() {
      return file.size();
    }

    @Override
    public void close() {}
  }

  /** Hashes of all files by name, to compare. */
  public Map<String, Integer> fingerprint() {
    Map<String, Integer> hashes = new HashMap<>();
    names.forEach((name, file) -> hashes.put(name, java.util.Arrays.hashCode(file.copy())));
    return hashes;
  }
}
