package io.quorate.log;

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
import org.jspecify.annotations.Nullable;

/**
 * A directory in memory that can lose what a real one may lose. In a crash of the machine, each
 * sector with unforced bytes is lost, kept or torn, and each unforced change of a name is lost or
 * kept on its own; a renamed file then has one of its two names. After a failed force the bytes are
 * still readable but will never reach the disk, as on Linux.
 */
public final class MemoryStorage implements Storage {

  /** The machine crashed in the middle of an operation. */
  public static final class Died extends Error {
    private static final long serialVersionUID = 1;

    Died() {
      super("the machine died");
    }
  }

  private record NameChange(MemoryFile file, @Nullable String comes, @Nullable String goes) {}

  private final Random random;
  private final Map<String, MemoryFile> names = new TreeMap<>();
  private final Map<String, MemoryFile> durableNames = new TreeMap<>();
  private final List<NameChange> unforced = new ArrayList<>();
  private final Set<MemoryFile> refusedFsync = new HashSet<>();
  private long capacityBytes = Long.MAX_VALUE;
  private long operationsLeft = Long.MAX_VALUE;
  private boolean copiesOnWrite;

  /** Number of writes, which serves as the clock. */
  private long writes;

  private int failForces;
  private int failWrites;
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
   * Makes every write take new room, even inside a file; a force or a delete may then find none.
   */
  public void setCopiesOnWrite(boolean copies) {
    copiesOnWrite = copies;
  }

  /** Whether room is limited, so that some writes may find none. */
  boolean isScarce() {
    return capacityBytes < Long.MAX_VALUE;
  }

  /** Whether an fsync has failed for lack of space, and none of that file has succeeded since. */
  boolean hasRefusedFsync() {
    return !refusedFsync.isEmpty();
  }

  /** Lets the machine crash after so many write operations. */
  public void dieAfter(long operations) {
    operationsLeft = operations;
  }

  /** Lets that many forces fail, of files or of the directory. */
  public void failForces(int forces) {
    failForces = forces;
  }

  /** Lets that many writes fail. */
  public void failWrites(int writes) {
    failWrites = writes;
  }

  /** Kills the process; what it wrote stays, forced or not. */
  public void kill() {
    boot++;
    refusedFsync.clear();
    locked = false;
    failForces = 0;
    failWrites = 0;
    operationsLeft = Long.MAX_VALUE;
  }

  /** Crashes the machine and starts it again. */
  public void crash() {
    kill();
    for (NameChange change : unforced) {
      if (random.nextBoolean()) {
        apply(change);
      }
    }
    unforced.clear();
    names.clear();
    names.putAll(durableNames);
    names.values().forEach(file -> file.crash(random));
  }

  private void apply(NameChange change) {
    if (change.comes() != null) {
      durableNames.put(change.comes(), change.file());
    }
    if (change.goes() != null && durableNames.get(change.goes()) == change.file()) {
      durableNames.remove(change.goes());
    }
  }

  /** A copy of a file's bytes, to check or to damage. */
  public byte[] bytes(String file) {
    return found(file).copy();
  }

  /** Replaces a file's bytes, on the disk too. */
  public void replace(String file, byte[] bytes) {
    MemoryFile spoilt = new MemoryFile(bytes);
    spoilt.changed(++writes);
    names.put(file, spoilt);
    durableNames.put(file, spoilt);
  }

  /** Copies all files as they can be read now; the copy is completely durable. */
  public MemoryStorage copy() {
    return copy(0);
  }

  /** The same with a seed, which decides what a crash loses. */
  MemoryStorage copy(long seed) {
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
    return List.copyOf(names.keySet());
  }

  @Override
  public boolean lock() {
    boolean free = !locked;
    locked = true;
    return free;
  }

  @Override
  public StorageFile create(String file) {
    change();
    MemoryFile made = new MemoryFile(new byte[0]);
    made.growsUnforced();
    come(file, made);
    return new Handle(made, boot);
  }

  @Override
  public StorageFile open(String file) {
    return new Handle(found(file), boot);
  }

  @Override
  public StorageFile openToRead(String file) {
    return open(file);
  }

  @Override
  public long changedMillis(String file) {
    return found(file).changed();
  }

  private MemoryFile found(String file) {
    MemoryFile found = names.get(file);
    if (found == null) {
      throw new IllegalStateException(file + " is not there");
    }
    return found;
  }

  @Override
  public void rename(String from, String to) {
    change();
    MemoryFile file = found(from);
    names.remove(from);
    names.put(to, file);
    unforced.add(new NameChange(file, to, from));
  }

  private void come(String name, MemoryFile file) {
    names.put(name, file);
    unforced.add(new NameChange(file, name, null));
  }

  @Override
  public void delete(String file) throws NoSpaceException {
    change();
    if (copiesOnWrite && isScarce() && random.nextInt(8) == 0) {
      throw new NoSpaceException("planted: no space to delete it");
    }
    MemoryFile gone = names.remove(file);
    if (gone != null) {
      unforced.add(new NameChange(gone, null, file));
    }
  }

  @Override
  public void fsyncDirectory() throws IOException {
    change();
    if (failForces > 0) {
      failForces--;
      throw new IOException("planted: the directory cannot be forced");
    }
    unforced.forEach(this::apply);
    unforced.clear();
  }

  @Override
  public long usableBytes() {
    return Math.max(0, capacityBytes - usedBytes());
  }

  private long usedBytes() {
    return names.values().stream().mapToLong(MemoryFile::size).sum();
  }

  @Override
  public void close() {
    locked = false;
  }

  /** Whether a file of this name is there. */
  boolean has(String file) {
    return names.containsKey(file);
  }

  private void change() {
    if (operationsLeft-- <= 0) {
      throw new Died();
    }
  }

  private final class Handle implements StorageFile {
    private final MemoryFile file;
    private final int opened;

    Handle(MemoryFile file, int opened) {
      this.file = file;
      this.opened = opened;
    }

    @Override
    public int read(ByteBuffer into, long place) {
      return file.read(into, place);
    }

    @Override
    public void write(ByteBuffer bytes, long place) throws IOException {
      checkBoot();
      if (operationsLeft == 0) {
        file.write(bytes.limit(bytes.position() + bytes.remaining() / 2), place);
      }
      change();
      if (failWrites > 0) {
        failWrites--;
        throw new IOException("planted: a write fails");
      }
      long from = copiesOnWrite ? place : Math.max(place, file.size());
      if (place + bytes.remaining() - from > usableBytes()) {
        throw new NoSpaceException("planted: no space");
      }
      file.write(bytes, place);
      file.changed(++writes);
    }

    @Override
    public void fsync() throws IOException {
      checkBoot();
      change();
      if (failForces > 0) {
        failForces--;
        file.loseUnforced(random);
        throw new IOException("planted: a force fails");
      }
      if (copiesOnWrite && isScarce() && random.nextInt(4) == 0) {
        refusedFsync.add(file);
        file.loseUnforced(random);
        throw new NoSpaceException("planted: no space to force it");
      }
      file.force();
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
  Map<String, Integer> fingerprint() {
    Map<String, Integer> prints = new HashMap<>();
    names.forEach((name, file) -> prints.put(name, java.util.Arrays.hashCode(file.copy())));
    return prints;
  }
}
