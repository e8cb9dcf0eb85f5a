package io.quorate.bench.features;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;

/** The kind of the values, and how they travel. */
enum Variant {
  TEXT,
  BINARY,
  /** Binary values, with TLS on all connections. */
  TLS;

  /** Needs escapes in JSON, and has characters of one to three bytes. */
  private static final byte[] PHRASE =
      "{\"city\": \"Zürich\", \"twin\": \"昆明\"} ".getBytes(StandardCharsets.UTF_8);

  /** A value of this size. Its last byte is ASCII. */
  byte[] value(int bytes) {
    byte[] value = new byte[bytes];
    if (this == TEXT) {
      Arrays.fill(value, (byte) '.');
      for (int at = 0; at + PHRASE.length < bytes; at += PHRASE.length) {
        System.arraycopy(PHRASE, 0, value, at, PHRASE.length);
      }
    } else {
      new Random(1).nextBytes(value);
      value[0] = (byte) 0xff; // never part of UTF-8
      value[bytes - 1] = '.';
    }
    return value;
  }
}
