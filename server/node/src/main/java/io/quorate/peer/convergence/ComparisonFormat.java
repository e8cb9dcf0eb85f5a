package io.quorate.peer.convergence;

import static io.quorate.peer.format.Bytes.check;
import static io.quorate.peer.format.Bytes.checkEnd;
import static io.quorate.peer.format.Bytes.need;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.core.compare.DifferingKeys;
import io.quorate.core.compare.Digest;
import io.quorate.core.compare.Fingerprint;
import io.quorate.core.compare.Range;
import io.quorate.core.compare.RangeReply;
import io.quorate.core.compare.RangeRequest;
import io.quorate.core.compare.Standing;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Revision;
import io.quorate.peer.format.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The messages of a comparison, built from the pieces of {@link Bytes}. A change of a layout or of
 * the hash needs a new path.
 *
 * <pre>
 *  range     request: leadership | i64 version | key from | key below | i32 max bytes
 *                     | revision newest | u16 count | i64 bucket sum ...
 *            reply:   process | i64 applied version | key end | i64 keys | 32 bytes digest
 *                     | 32 bytes unequal buckets, lowest bit first
 *                     | i32 count | (key | revision | i64 hash) ...
 *                     or 409, if the node cannot be compared now
 *
 *  verdict   request: leadership | process | u8 standing (0 unchanged, 1 cleared, 2 diverged)
 *                     | u8 all agree | i64 differing keys | u8 count | key ...
 *            reply:   an empty body
 *
 *  key       u16 length | bytes
 *  revision  i64 epoch | i64 version; unchecked, because a corrupt one must be reported
 * </pre>
 */
public final class ComparisonFormat {

  public static final String RANGE = "range";
  public static final String VERDICT = "verdict";

  private static final int BUCKET_SET_BYTES = RangeRequest.MAX_BUCKETS / Byte.SIZE;
  private static final int MIN_ENTRY_BYTES = Short.BYTES + 3 * Long.BYTES;
  private static final List<Standing> STANDINGS =
      List.of(Standing.UNCHANGED, Standing.CLEARED, Standing.DIVERGED);

  private ComparisonFormat() {}

  static ByteBuf write(RangeRequest request) {
    ByteBuf out = Unpooled.buffer();
    Bytes.writeLeadership(out, request.leadership());
    out.writeLong(request.version());
    writeKey(out, request.range().from());
    writeKey(out, request.range().below());
    out.writeInt(request.range().maxBytes());
    writeRevision(out, request.range().newest());
    out.writeShort(request.sums().size());
    request.sums().forEach(out::writeLong);
    return out;
  }

  static ByteBuf write(RangeReply reply) {
    ByteBuf out = Unpooled.buffer();
    Bytes.writeProcess(out, reply.process());
    out.writeLong(reply.appliedVersion());
    writeKey(out, reply.end());
    out.writeLong(reply.digest().keys()).writeBytes(reply.digest().bytes());
    out.writeBytes(Arrays.copyOf(reply.buckets().toByteArray(), BUCKET_SET_BYTES));
    out.writeInt(reply.entries().size());
    for (Fingerprint entry : reply.entries()) {
      writeKey(out, entry.key());
      writeRevision(out, entry.revision());
      out.writeLong(entry.hash());
    }
    return out;
  }

  static ByteBuf write(Verdict verdict) {
    ByteBuf out = Unpooled.buffer();
    Bytes.writeLeadership(out, verdict.leadership());
    Bytes.writeProcess(out, verdict.process());
    out.writeByte(STANDINGS.indexOf(verdict.standing())).writeBoolean(verdict.allAgree());
    out.writeLong(verdict.keys().count()).writeByte(verdict.keys().first().size());
    verdict.keys().first().forEach(key -> writeKey(out, key));
    return out;
  }

  public static RangeRequest readRequest(ByteBuf in) {
    Leadership leadership = Bytes.readLeadership(in);
    long version = readNumber(in, "version");
    Range range =
        new Range(readKey(in), readKey(in), need(in, Integer.BYTES).readInt(), readRevision(in));
    check(range.maxBytes() > 0 && range.maxBytes() <= Range.MAX_BYTES, "size", range.maxBytes());
    int buckets = need(in, Short.BYTES).readUnsignedShort();
    check(buckets > 0 && buckets <= RangeRequest.MAX_BUCKETS, "count", buckets);
    List<Long> sums = new ArrayList<>();
    for (int i = 0; i < buckets; i++) {
      sums.add(need(in, Long.BYTES).readLong());
    }
    checkEnd(in);
    return new RangeRequest(leadership, version, range, sums);
  }

  /** Reads the reply to a request that has named this version. */
  static RangeReply readReply(ByteBuf in, long requestedVersion) {
    ProcessIdentity process = Bytes.readProcess(in);
    long appliedVersion = readNumber(in, "version");
    check(appliedVersion >= requestedVersion, "version", appliedVersion);
    Key end = readKey(in);
    long keys = readNumber(in, "keys");
    Digest digest = new Digest();
    digest.add(Bytes.readBytes(in, Digest.BYTES), keys);
    BitSet buckets = BitSet.valueOf(Bytes.readBytes(in, BUCKET_SET_BYTES));
    int count = need(in, Integer.BYTES).readInt();
    check(count >= 0 && count <= in.readableBytes() / MIN_ENTRY_BYTES, "count", count);
    List<Fingerprint> entries = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      entries.add(new Fingerprint(readKey(in), readRevision(in), need(in, Long.BYTES).readLong()));
    }
    checkEnd(in);
    return new RangeReply(process, appliedVersion, end, digest, buckets, entries);
  }

  public static Verdict readVerdict(ByteBuf in) {
    Leadership leadership = Bytes.readLeadership(in);
    ProcessIdentity process = Bytes.readProcess(in);
    int standing = need(in, 2).readUnsignedByte();
    check(standing < STANDINGS.size(), "standing", standing);
    boolean allAgree = in.readBoolean();
    long count = readNumber(in, "keys");
    int named = need(in, 1).readUnsignedByte();
    check(named == Math.min(count, DifferingKeys.MAX_NAMED), "count", named);
    List<Key> first = new ArrayList<>();
    for (int i = 0; i < named; i++) {
      first.add(readKey(in));
    }
    checkEnd(in);
    return new Verdict(
        leadership, process, STANDINGS.get(standing), new DifferingKeys(count, first), allAgree);
  }

  private static long readNumber(ByteBuf in, String what) {
    return Bytes.readNumber(need(in, Long.BYTES), what);
  }

  private static void writeKey(ByteBuf out, Key key) {
    out.writeShort(key.bytes().length).writeBytes(key.bytes());
  }

  private static Key readKey(ByteBuf in) {
    int length = need(in, Short.BYTES).readUnsignedShort();
    check(length <= Key.MAX_BYTES, "key length", length);
    return new Key(Bytes.readBytes(in, length));
  }

  private static void writeRevision(ByteBuf out, Revision revision) {
    out.writeLong(revision.epoch()).writeLong(revision.version());
  }

  private static Revision readRevision(ByteBuf in) {
    return new Revision(need(in, 2 * Long.BYTES).readLong(), in.readLong());
  }
}
