package io.quorate.http.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.store.Entry;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.HttpOptions.Bodies;
import io.quorate.http.exchange.HttpOptions.Heads;
import io.quorate.http.exchange.HttpOptions.Load;
import io.quorate.replication.api.Replica;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The fast path of plain requests gives the same responses as Netty's decoder, byte for byte except
 * for the date, for any input, however it is split.
 */
@SuppressWarnings("StringConcatToTextBlock") // line ends are the point
@Tag("slow")
final class FastPathTest {

  private static final HttpOptions NARROW =
      HttpOptions.DEFAULT
          .with(Bodies.DEFAULT.withMaxValueBytes(40).withMaxReplicationBytes(60))
          .with(Heads.DEFAULT.withMaxInitialLineBytes(90).withMaxHeaderBytes(160))
          .with(Load.DEFAULT.withMaxPipelinedRequests(3));

  private static final List<String> LINES =
      List.of(
          "GET /v1/kv/a HTTP/1.1\r\n",
          "GET /v1/kv/absent HTTP/1.1\r\n",
          "GET /v1/kv/a?consistency=local HTTP/1.1\r\n",
          "GET /v1/kv/a?consistency=other HTTP/1.1\r\n",
          "GET /v1/kv/a?min_version=1.1 HTTP/1.1\r\n",
          "GET /v1/kv/a?consistency=confirmed&consistency=local HTTP/1.1\r\n",
          "GET /v1/kv/a? HTTP/1.1\r\n",
          "GET /v1/kv/%61 HTTP/1.1\r\n",
          "GET /v1/kv/ HTTP/1.1\r\n",
          "GET /v1/kv/a HTTP/1.0\r\n",
          "GET http://h/v1/kv/a HTTP/1.1\r\n",
          "GET v1/kv/a HTTP/1.1\r\n",
          "GET /livez HTTP/1.1\r\n",
          "HEAD /v1/kv/a HTTP/1.1\r\n",
          "DELETE /v1/kv/a HTTP/1.1\r\n",
          "PUT /v1/kv/a HTTP/1.1\r\n",
          "PUT /v1/kv/b/c?w=1 HTTP/1.1\r\n",
          "PUT /v1/kv/b'c?w=all&timeout=2s HTTP/1.1\r\n",
          "PUT /v1/kv/a?w=9 HTTP/1.1\r\n",
          "PUT /v1/kv/a?w= HTTP/1.1\r\n",
          "PUT /v1/kv/a?x&w=1&&w HTTP/1.1\r\n",
          "PUT /v1/kv/a#b HTTP/1.1\r\n",
          "PUT /v1/kv/b%2f%C3%A9 HTTP/1.1\r\n",
          "PUT /v1/kv/%ff HTTP/1.1\r\n",
          "PUT /v1/kv/a%4?w=1 HTTP/1.1\r\n",
          "PUT /v1/kv/\u00ff HTTP/1.1\r\n",
          "POST /v1/kv/a HTTP/1.1\r\n",
          "POST /v1/batch HTTP/1.1\r\n",
          "POST /v1/batch?w=9&ttl=1 HTTP/1.1\r\n",
          "POST /v1/batch? HTTP/1.1\r\n",
          "POST /v1/batches HTTP/1.1\r\n",
          "POST /v1/replication/append HTTP/1.1\r\n",
          "POST /v1/replication/hello HTTP/1.1\r\n");

  private static final List<String> COMMON_LINES =
      List.of(
          "GET /v1/kv/a HTTP/1.1\r\n",
          "PUT /v1/kv/a HTTP/1.1\r\n",
          "PUT /v1/kv/b/c?w=1 HTTP/1.1\r\n",
          "POST /v1/replication/append HTTP/1.1\r\n");

  private static final List<String> FIELDS =
      List.of(
          "Host: a\r\n",
          "host:a:80\r\n",
          "Host: a b\r\n",
          "Host:  \r\n",
          "Host: [::1]:80\r\n",
          "Host: [::1\r\n",
          "Host: a:b\r\n",
          "Host: %41%4\r\n",
          "User-Agent: one two\r\n",
          "User-Agent: \u00e9\r\n",
          "Accept: */*\r\n",
          "Accept: application/json\r\n",
          "Accept: application/json;if=expiring\r\n",
          "Accept: Application/JSON;q=0\r\n",
          "Accept-Encoding: gzip\r\n",
          "Via: 1.1 quorate\r\n",
          "Quorate-Forwarded: 192.0.2.7\r\n",
          "Quorate-Forwarded: \r\n",
          "Content-Type: text/plain\r\n",
          "Connection: keep-alive\r\n",
          "Connection: close\r\n",
          "Connection: quorate-progress\r\n",
          "Expect: 100-continue\r\n",
          "If-Match: \"1.1\"\r\n",
          "Transfer-Encoding: chunked\r\n",
          "Content-Length: 3\r\n",
          "Content-Length: 0\r\n",
          "Content-Length: 003\r\n",
          "Content-Length: 41\r\n",
          "Content-Length: x\r\n",
          "X: " + "x".repeat(150) + "\r\n",
          " folded\r\n",
          "Bad Name: 1\r\n");

  /** A node that is served with or without the fast path, and a transcript of its responses. */
  private static final class Side {
    private final Replica replica;
    private final Wire wire;
    private final List<String> seen = new ArrayList<>();

    Side(boolean ofLeader, boolean fastPath, HttpOptions options) {
      replica = ofLeader ? new TestLeader(2) : new TestFollower();
      wire = fastPath ? new Wire(replica, options) : Wire.withoutFastPath(replica, options);
      if (ofLeader) {
        new Wire(replica, options).put("/v1/kv/a", "v");
      }
    }

    void send(String bytes) {
      if (wire.isOpen()) {
        wire.send(bytes);
      }
      recordOutput();
    }

    void recordOutput() {
      String all = new String(wire.received(), StandardCharsets.ISO_8859_1);
      seen.add(all.replaceAll("date: [^\r]*\r\n", "") + wire.isOpen());
    }

    Map<String, String> contents() {
      Map<String, String> contents = new TreeMap<>();
      for (Map.Entry<Key, Entry> entry : replica.store().entries()) {
        byte[] value = entry.getValue().value();
        String text = value == null ? "-" : new String(value, StandardCharsets.ISO_8859_1);
        contents.put(entry.getKey().toString(), entry.getValue().revision() + " " + text);
      }
      return contents;
    }
  }

  /** Both sides get the same splits: Netty's decoder limits a head by the part that has arrived. */
  private static void assertSame(boolean ofLeader, String bytes, HttpOptions options) {
    for (int at = 0; at < bytes.length(); at++) {
      Side slowPath = new Side(ofLeader, false, options);
      Side fastPath = new Side(ofLeader, true, options);
      for (Side side : List.of(slowPath, fastPath)) {
        side.send(bytes.substring(0, at));
        side.send(bytes.substring(at));
      }
      assertThat(fastPath.seen).as(bytes + " cut at " + at).isEqualTo(slowPath.seen);
      assertThat(fastPath.contents()).as(bytes + " cut at " + at).isEqualTo(slowPath.contents());
    }
  }

  @Test
  @Tag("soak")
  void everyRequestLineGetsTheSameResponseWhereverItIsSplit() {
    for (String line : LINES) {
      String body = line.startsWith("P") ? "Content-Length: 3\r\n\r\nv\u00ff\n" : "\r\n";
      assertSame(true, line + "Host: a\r\n" + body + get("a"), HttpOptions.DEFAULT);
      assertSame(false, line + "Host: a\r\n" + body + get("k"), HttpOptions.DEFAULT);
    }
  }

  @Test
  @Tag("soak")
  void everyHeaderFieldGetsTheSameResponseWhereverItIsSplit() {
    for (String field : FIELDS) {
      assertSame(true, "GET /v1/kv/a HTTP/1.1\r\nHost: a\r\n" + field + "\r\n", NARROW);
      assertSame(
          true,
          "PUT /v1/kv/a HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\n" + field + "\r\nabc",
          NARROW);
    }
  }

  private static String get(String key) {
    return "GET /v1/kv/" + key + " HTTP/1.1\r\nHost: a\r\n\r\n";
  }

  @Test
  void randomRequestsGetTheSameResponseHoweverTheyAreSplit() {
    long seed = System.nanoTime();
    for (int round = 0; round < 3000; round++) {
      runSeed(seed + round);
    }
  }

  private static void runSeed(long seed) {
    Random random = new Random(seed);
    boolean ofLeader = random.nextInt(4) > 0;
    boolean holding = ofLeader && random.nextBoolean();
    HttpOptions options = random.nextBoolean() ? NARROW : HttpOptions.DEFAULT;
    List<String> parts = cut(mixture(random), random);
    Side slowPath = new Side(ofLeader, false, options);
    Side fastPath = new Side(ofLeader, true, options);
    List<Long> deliveries = new ArrayList<>();
    for (long version = 2; holding && version < 20; version++) {
      deliveries.add(version);
    }
    Collections.shuffle(deliveries, random);
    for (Side side : List.of(slowPath, fastPath)) {
      if (holding) {
        ((TestLeader) side.replica).holding();
      }
      parts.forEach(side::send);
      for (long version : deliveries) {
        for (int follower = 0; follower < 2; follower++) {
          ((TestLeader) side.replica).deliver(follower, version);
          side.recordOutput();
        }
      }
    }
    assertThat(fastPath.seen).as("seed %d: %s", seed, parts).isEqualTo(slowPath.seen);
    assertThat(fastPath.contents()).as("seed %d", seed).isEqualTo(slowPath.contents());
  }

  /** Mostly valid requests, so that invalid ones come between them. */
  private static String mixture(Random random) {
    StringBuilder bytes = new StringBuilder();
    for (int left = 1 + random.nextInt(12); left > 0; left--) {
      boolean common = random.nextInt(3) > 0;
      String line = common ? pick(COMMON_LINES, random) : pick(LINES, random);
      boolean hasBody = line.startsWith("P") && random.nextInt(8) > 0;
      bytes.append(line).append("Host: a\r\n");
      while (random.nextInt(4) == 0) {
        bytes.append(pick(FIELDS, random));
      }
      bytes.append(hasBody ? "Content-Length: 3\r\n\r\nabc" : "\r\n");
      if (random.nextInt(20) == 0) {
        bytes.append(random.nextBoolean() ? "\r\n" : "\n");
      }
    }
    while (random.nextInt(4) == 0) {
      int at = random.nextInt(bytes.length());
      switch (random.nextInt(3)) {
        case 0 -> bytes.setCharAt(at, (char) random.nextInt(256));
        case 1 -> bytes.deleteCharAt(at);
        default -> bytes.insert(at, (char) random.nextInt(256));
      }
    }
    return bytes.toString();
  }

  private static String pick(List<String> from, Random random) {
    return from.get(random.nextInt(from.size()));
  }

  private static List<String> cut(String bytes, Random random) {
    List<String> parts = new ArrayList<>();
    int maxLength = random.nextBoolean() ? bytes.length() : 1 + random.nextInt(80);
    for (int at = 0; at < bytes.length(); ) {
      int end = Math.min(bytes.length(), at + 1 + random.nextInt(maxLength));
      parts.add(bytes.substring(at, end));
      at = end;
    }
    return parts;
  }
}
