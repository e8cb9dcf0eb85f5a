package io.quorate.bench.app;

import java.nio.charset.StandardCharsets;

/** Numbers as values of a store: ASCII digits. */
final class Decimal {
  private Decimal() {}

  static byte[] encode(long number) {
    return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
  }

  static long decode(byte[] value) {
    return Long.parseLong(new String(value, StandardCharsets.US_ASCII));
  }

  static byte[] add(byte[] value, long amount) {
    return encode(decode(value) + amount);
  }
}
