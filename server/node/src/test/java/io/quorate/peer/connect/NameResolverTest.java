package io.quorate.peer.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Lookups against a name server that the test controls. */
final class NameResolverTest {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** Names that are not listed have no address. */
  private final Map<String, Byte> lastOctets = new ConcurrentHashMap<>();

  private final Set<String> slow = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Boolean> testEnded = new CompletableFuture<>();
  private final AtomicInteger lookups = new AtomicInteger();
  private final NameResolver resolver = new NameResolver(this::lookUp);

  private List<InetAddress> lookUp(String host) throws UnknownHostException {
    boolean blocks = slow.contains(host);
    lookups.incrementAndGet();
    if (blocks) {
      testEnded.join();
    }
    Byte octet = lastOctets.get(host);
    if (octet == null) {
      throw new UnknownHostException(host);
    }
    return List.of(InetAddress.getByAddress(new byte[] {127, 0, 0, octet}));
  }

  private String resolve(String host, long timeoutNanos) {
    return resolver
        .resolve(host, timeoutNanos)
        .toCompletableFuture()
        .join()
        .get(0)
        .getHostAddress();
  }

  @AfterEach
  void releaseLookups() {
    testEnded.complete(true);
  }

  @Test
  void slowNamesDelayNoOtherAndAreLookedUpOnce() {
    int names = 20;
    for (int round = 0; round < 2; round++) {
      for (int name = 0; name < names; name++) {
        slow.add("slow" + name);
        resolver.prefetch("slow" + name);
      }
    }
    lastOctets.put("fast", (byte) 1);
    assertThat(resolve("fast", TIMEOUT_NANOS)).isEqualTo("127.0.0.1");
    assertThatThrownBy(() -> resolve("slow0", 1)).hasCauseInstanceOf(TimeoutException.class);
    await().until(() -> lookups.get() >= names + 1);
    assertThat(lookups).hasValue(names + 1);
  }

  @Test
  void lastKnownAddressIsUsedWhileTheLookupFailsOrIsSlow() {
    lastOctets.put("node", (byte) 1);
    assertThat(resolve("node", TIMEOUT_NANOS)).isEqualTo("127.0.0.1");
    lastOctets.clear();
    assertThat(resolve("node", TIMEOUT_NANOS)).isEqualTo("127.0.0.1");
    slow.add("node");
    assertThat(resolve("node", TIMEOUT_NANOS)).isEqualTo("127.0.0.1");
  }

  @Test
  void fallbackAddressFollowsTheOwnOne() {
    resolver.fallBackOn(".stable");
    lastOctets.putAll(Map.of("node.pods", (byte) 1, "node.stable", (byte) 2));
    await()
        .untilAsserted(
            () ->
                assertThat(
                        resolver.resolve("node.pods", TIMEOUT_NANOS).toCompletableFuture().join())
                    .map(InetAddress::getHostAddress)
                    .containsExactly("127.0.0.1", "127.0.0.2"));
  }

  @Test
  void eitherNameSufficesWhileTheOtherIsUnknownOrSlow() {
    resolver.fallBackOn(".stable");
    List.of("a.pods", "b.stable", "c.pods", "d.stable")
        .forEach(name -> lastOctets.put(name, (byte) 1));
    slow.addAll(List.of("c.stable", "d.pods"));
    for (String host : List.of("a.pods", "b.pods", "c.pods", "d.pods")) {
      assertThat(resolve(host, TimeUnit.DAYS.toNanos(1))).isEqualTo("127.0.0.1");
    }
    assertThatThrownBy(() -> resolve("e.pods", TIMEOUT_NANOS))
        .hasCauseInstanceOf(UnknownHostException.class);
  }

  @Test
  void newAddressReplacesTheKnownOne() {
    lastOctets.put("node", (byte) 1);
    resolve("node", TIMEOUT_NANOS);
    lastOctets.put("node", (byte) 2);
    await().until(() -> resolve("node", TIMEOUT_NANOS).equals("127.0.0.2"));
  }

  @Test
  void nameThatNeverHadAnAddressFails() {
    assertThatThrownBy(() -> resolve("unknown", TIMEOUT_NANOS))
        .hasCauseInstanceOf(UnknownHostException.class);
  }
}
