package io.quorate.peer.format;

import io.netty.buffer.ByteBuf;
import io.quorate.core.data.Key;
import io.quorate.core.view.ArrivalCounts;
import java.util.ArrayList;
import java.util.List;

/**
 * The request with which a leader reads a follower's arrival counts. Its body is empty.
 *
 * <pre>
 *  response  i64 received | i64 out of order | i64 skipped | i32 count | (u16 key length | key) ...
 * </pre>
 */
public final class ArrivalsFormat {

  public static final String PATH = "arrivals";

  /** A follower's response. */
  public record Report(ArrivalCounts counts, List<Key> overtakenKeys) {}

  private ArrivalsFormat() {}

  public static ByteBuf write(ByteBuf out, Report report) {
    ArrivalCounts counts = report.counts();
    out.writeLong(counts.received()).writeLong(counts.outOfOrder()).writeLong(counts.skipped());
    out.writeInt(report.overtakenKeys().size());
    for (Key key : report.overtakenKeys()) {
      out.writeShort(key.bytes().length).writeBytes(key.bytes());
    }
    return out;
  }

  public static Report read(ByteBuf in) {
    Bytes.need(in, 3 * Long.BYTES + Integer.BYTES);
    ArrivalCounts counts = new ArrivalCounts(in.readLong(), in.readLong(), in.readLong());
    int count = in.readInt();
    Bytes.check(count >= 0 && count <= in.readableBytes() / Short.BYTES, "count", count);
    List<Key> keys = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      keys.add(new Key(Bytes.readBytes(in, Bytes.need(in, Short.BYTES).readUnsignedShort())));
    }
    Bytes.checkEnd(in);
    return new Report(counts, keys);
  }
}
