package io.quorate.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.peer.format.Formats;
import io.quorate.peer.format.ReplicationFormat;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP heads of the requests to one follower. What all appends have in common is built once;
 * only their lengths differ. Owned by the leader's loop.
 */
final class RequestHeads {

  private static final byte[] END = "\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

  /** A body up to this size is copied behind its head, and sent with it in one buffer. */
  private static final int MAX_COPIED_BYTES = 16 << 10;

  /** From this size on, the follower is to report that the body is arriving. */
  private static final int MIN_REPORTED_BYTES = 64 << 10;

  private static final byte[] END_WITH_PROGRESS =
      ("\r\nconnection: " + Formats.PROGRESS + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII);

  private static final int MAX_DIGITS = 10;

  /** Left out of appends, to keep their heads short. */
  private static final String FORMATS = Formats.HEADER + ": " + Formats.SUPPORTED + "\r\n";

  private final String host;
  private final Supplier<String> authorization;
  private final Supplier<String> fullCluster;
  private final Supplier<String> briefCluster;

  /** The cluster header in the cached prefix. */
  private String cachedClusterHeader = "";

  /** The value of Authorization; empty for none. */
  private String cachedAuthorization = "";

  /** An append's head up to the content length; null before the first, and after a change. */
  private byte @Nullable [] cachedAppendPrefix;

  /**
   * @param host the value of the Host header
   * @param authorization the current value of the Authorization header; empty for none
   * @param fullCluster the cluster header
   * @param briefCluster the same for appends
   */
  RequestHeads(
      String host,
      Supplier<String> authorization,
      Supplier<String> fullCluster,
      Supplier<String> briefCluster) {
    this.fullCluster = fullCluster;
    this.briefCluster = briefCluster;
    this.host = host;
    this.authorization = authorization;
  }

  /**
   * The head of a request with this body. A small body is copied behind the head, and then
   * released.
   */
  ByteBuf write(ByteBufAllocator allocator, String path, ByteBuf body) {
    String current = authorization.get();
    if (!current.equals(cachedAuthorization)) {
      cachedAuthorization = current;
      cachedAppendPrefix = null;
    }
    byte[] prefix =
        path.equals(ReplicationFormat.APPEND) ? appendPrefix() : prefix(path, fullCluster.get());
    int bodyBytes = body.readableBytes();
    boolean copied = isCopied(body);
    byte[] end = bodyBytes >= MIN_REPORTED_BYTES ? END_WITH_PROGRESS : END;
    ByteBuf out =
        allocator.buffer(prefix.length + MAX_DIGITS + end.length + (copied ? bodyBytes : 0));
    out.writeBytes(prefix);
    writeDecimal(out, bodyBytes);
    out.writeBytes(end);
    if (copied) {
      out.writeBytes(body);
      body.release();
    }
    return out;
  }

  /** Whether {@link #write} copies the body, too. */
  static boolean isCopied(ByteBuf body) {
    return body.readableBytes() <= MAX_COPIED_BYTES;
  }

  private byte[] appendPrefix() {
    String header = briefCluster.get();
    byte[] prefix = cachedAppendPrefix;
    if (prefix == null || !header.equals(cachedClusterHeader)) {
      prefix = prefix(ReplicationFormat.APPEND, header);
      cachedAppendPrefix = prefix;
      cachedClusterHeader = header;
    }
    return prefix;
  }

  private byte[] prefix(String path, String clusterHeader) {
    String text =
        "POST /v1/replication/"
            + path
            + " HTTP/1.1\r\nhost: "
            + host
            + "\r\ncontent-type: application/octet-stream\r\n"
            + (cachedAuthorization.isEmpty()
                ? ""
                : "authorization: " + cachedAuthorization + "\r\n")
            + (path.equals(ReplicationFormat.APPEND) ? "" : FORMATS)
            + ClusterHeader.NAME
            + ": "
            + clusterHeader
            + "\r\n"
            + "content-length: ";
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static void writeDecimal(ByteBuf out, int number) {
    int divisor = 1;
    while (number / divisor >= 10) {
      divisor *= 10;
    }
    for (int left = divisor; left > 0; left /= 10) {
      out.writeByte('0' + number / left % 10);
    }
  }
}
