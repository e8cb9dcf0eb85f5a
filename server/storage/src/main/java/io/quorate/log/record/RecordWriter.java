package io.quorate.log.record;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Journal;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.SnapshotHead;
import java.nio.ByteBuffer;
import java.util.List;

/** Encodes each journal call as a record, see {@link RecordFormat}. One thread at a time. */
final class RecordWriter implements Journal {

  /** Memory that {@link #clear} always keeps. */
  private static final int RETAINED_BYTES = 1 << 20;

  /**
   * More memory is kept until it was not needed this many times in a row. Growing the buffer anew
   * for each large group would slow a node down just when it is busiest.
   */
  private static final int USES_BEFORE_SHRINKING = 16;

  private static final int INITIAL_BYTES = 16 << 10;

  private final GrowableBuffer out;
  private final int limitBytes;

  /** How many more uses within {@link #RETAINED_BYTES} the buffer keeps its size for. */
  private int usesUntilShrinking;

  /** Start offset of the record that is being written. */
  private int recordStart;

  /** Creates a writer whose content is expected to stay below the limit. */
  RecordWriter(int limitBytes) {
    this.out = new GrowableBuffer(INITIAL_BYTES, limitBytes);
    this.limitBytes = limitBytes;
  }

  int size() {
    return out.size();
  }

  ByteBuffer records() {
    return out.written();
  }

  void clear() {
    usesUntilShrinking =
        size() > RETAINED_BYTES ? USES_BEFORE_SHRINKING : Math.max(0, usesUntilShrinking - 1);
    out.clear(usesUntilShrinking == 0 ? RETAINED_BYTES : Math.max(RETAINED_BYTES, limitBytes));
  }

  @Override
  public void stored(Mutation mutation) {
    begin(RecordFormat.Type.STORED).mutation(mutation);
    end();
  }

  @Override
  public void storedBatch(List<Mutation> write) {
    GrowableBuffer record = begin(RecordFormat.Type.STORED_TOGETHER).i32(write.size());
    write.forEach(record::mutation);
    end();
  }

  @Override
  public void skipped(long version) {
    begin(RecordFormat.Type.SKIPPED).i64(version);
    end();
  }

  @Override
  public void voted(Leadership leadership) {
    RecordCodec.write(begin(RecordFormat.Type.VOTED), leadership);
    end();
  }

  @Override
  public void tombstonesCollected(long tombstoneFloor) {
    begin(RecordFormat.Type.COLLECTED).i64(tombstoneFloor);
    end();
  }

  @Override
  public void installStarted(SnapshotHead head) {
    RecordCodec.write(begin(RecordFormat.Type.INSTALL_BEGUN), head);
    end();
  }

  @Override
  public void snapshotMutation(Mutation mutation) {
    begin(RecordFormat.Type.SHOWN).mutation(mutation);
    end();
  }

  @Override
  public void switchedToInPlace() {
    begin(RecordFormat.Type.WENT_IN_PLACE);
    end();
  }

  @Override
  public void chunkReceived(int number) {
    begin(RecordFormat.Type.CHUNK_TAKEN).i32(number);
    end();
  }

  @Override
  public void installed() {
    begin(RecordFormat.Type.INSTALLED);
    end();
  }

  @Override
  public void entered(EpochState epochState) {
    RecordCodec.write(begin(RecordFormat.Type.ENTERED), epochState);
    end();
  }

  @Override
  public void membership(Membership membership) {
    RecordCodec.write(begin(RecordFormat.Type.MEMBERSHIP), membership);
    end();
  }

  private GrowableBuffer begin(RecordFormat.Type type) {
    recordStart = out.size();
    return out.i32(0).u8(type.code());
  }

  private void end() {
    out.setI32(recordStart, out.size() - recordStart - RecordFormat.HEADER_BYTES);
  }
}
