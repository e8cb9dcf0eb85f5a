package io.quorate.peer.convergence;

import static io.quorate.peer.format.Bytes.checkEnd;
import static io.quorate.peer.format.Bytes.need;
import static io.quorate.peer.format.Bytes.readLeadership;
import static io.quorate.peer.format.Bytes.writeLeadership;

import io.netty.buffer.ByteBuf;
import io.quorate.core.compare.Digest;
import io.quorate.core.data.Leadership;
import io.quorate.peer.format.Bytes;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * The digest of all data of a follower that was not {@linkplain ComparisonFormat compared}, built
 * from the pieces of {@link Bytes}.
 *
 * <pre>
 *  digests   request: an empty body; reply:
 *            leadership | i64 applied version | i64 last version | i64 keys | text digest | 256 x 32 bytes bucket sum
 *
 *  leadership  i64 epoch | i64 id, which the node was in from beginning to end
 * </pre>
 */
public final class DigestFormat {

  public static final String DIGESTS = "digests";

  private DigestFormat() {}

  /**
   * A node's digest with the sum of each bucket, in hexadecimal.
   *
   * @param leadership the node's leadership throughout the computation; {@link Leadership#NONE} if
   *     it was in none, or entered another meanwhile
   */
  record BucketSums(
      Leadership leadership,
      long appliedVersion,
      long lastVersion,
      long keys,
      String digest,
      List<String> sums) {

    static BucketSums of(
        Leadership leadership, StoreDigester digester, long appliedVersion, long lastVersion) {
      List<String> sums = new ArrayList<>();
      for (int bucket = 0; bucket < StoreDigester.BUCKETS; bucket++) {
        sums.add(HexFormat.of().formatHex(digester.sumOfBucket(bucket)));
      }
      return new BucketSums(
          leadership, appliedVersion, lastVersion, digester.keys(), digester.hex(), sums);
    }
  }

  static void writeSums(ByteBuf out, BucketSums sums) {
    writeLeadership(out, sums.leadership());
    out.writeLong(sums.appliedVersion()).writeLong(sums.lastVersion()).writeLong(sums.keys());
    Bytes.writeText(out, sums.digest());
    for (String sum : sums.sums()) {
      out.writeBytes(HexFormat.of().parseHex(sum));
    }
  }

  static BucketSums readSums(ByteBuf in) {
    Leadership leadership = readLeadership(in);
    need(in, 3 * Long.BYTES);
    long appliedVersion = in.readLong();
    long lastVersion = in.readLong();
    long keys = in.readLong();
    String digest = Bytes.readText(in);
    List<String> sums = new ArrayList<>();
    for (int bucket = 0; bucket < StoreDigester.BUCKETS; bucket++) {
      sums.add(readHash(in));
    }
    checkEnd(in);
    return new BucketSums(leadership, appliedVersion, lastVersion, keys, digest, sums);
  }

  private static String readHash(ByteBuf in) {
    return HexFormat.of().formatHex(Bytes.readBytes(in, Digest.BYTES));
  }
}
