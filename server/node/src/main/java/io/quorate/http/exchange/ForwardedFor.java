package io.quorate.http.exchange;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

/**
 * The value of {@link Request#FORWARDED}, with which a follower names its client to the leader.
 *
 * <pre>
 *  value = IP-address [ SP signature ]
 * </pre>
 *
 * @param signature empty if the follower has no cluster token
 */
public record ForwardedFor(String address, String signature) {
  /** The value that names no client. */
  static final String UNNAMED = "true";

  /** A longer value names no client. */
  public static final int MAX_LENGTH = 80;

  /** Returns the header's value; null if the request was not forwarded. */
  static @Nullable String find(HttpHeaders headers) {
    String value = headers.isEmpty() ? null : headers.get(Request.FORWARDED);
    return value == null || value.length() <= MAX_LENGTH ? value : UNNAMED;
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
