package io.quorate.bench.peers;

import io.quorate.bench.tools.Wrk;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Requests that are encoded before anything is measured. */
final class Requests {
  private Requests() {}

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** The default keys. */
  static Stream<String> keys() {
    return IntStream.range(0, Wrk.KEYS)
        .mapToObj(key -> String.format(Locale.ROOT, "key-%04d", key));
  }

  /** The text that {@code request} makes for each of the default keys, outside the heap. */
  static List<ByteBuffer> forKeys(UnaryOperator<String> request) {
    return keys()
        .map(request)
        .map(Requests::bytes)
        .map(bytes -> ByteBuffer.allocateDirect(bytes.length).put(bytes).flip())
        .toList();
  }
}
