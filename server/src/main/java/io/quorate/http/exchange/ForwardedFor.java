package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import io.netty.util.NetUtil;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The value of {@link Exchange#FORWARDED}, with which a follower names its client to the leader.
 * Releases before 1.4 send {@code true}, and ignore the value.
 *
 * <pre>
 *  value = IP-address [ SP signature ]
 * </pre>
 *
 * @param signature empty if the follower has no cluster token
 */
record ForwardedFor(String address, String signature) {
  /** The value that names no client. */
  static final String UNNAMED = "true";

  private static final int MAX_LENGTH = 80;

  /**
   * Returns the header's value; null if the request was not forwarded. A follower of release 0.2
   * passes on the header of a client, under its own certificate. So a value counts only after the
   * last {@code Via}, which every follower appends to its client's headers.
   */
  static @Nullable String find(HttpHeaders headers) {
    if (headers.isEmpty() || !headers.contains(Exchange.FORWARDED)) {
      return null;
    }
    String value = UNNAMED;
    for (var fields = headers.iteratorCharSequence(); fields.hasNext(); ) {
      Map.Entry<CharSequence, CharSequence> field = fields.next();
      if (HttpHeaderNames.VIA.contentEqualsIgnoreCase(field.getKey())) {
        value = UNNAMED;
      } else if (AsciiString.contentEqualsIgnoreCase(Exchange.FORWARDED, field.getKey())) {
        value = field.getValue().toString();
      }
    }
    return value.length() <= MAX_LENGTH ? value : UNNAMED;
  }

  /** Returns null unless the value begins with an IP address. */
  static @Nullable ForwardedFor parse(String value) {
    String[] parts = value.split(" ", 2);
    byte[] address = NetUtil.createByteArrayFromIpAddressString(parts[0]);
    return address == null
        ? null
        : new ForwardedFor(NetUtil.bytesToIpAddress(address), parts.length == 2 ? parts[1] : "");
  }

  String value() {
    return signature.isEmpty() ? address : address + ' ' + signature;
  }
}
