package io.quorate.http.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.http.JsonObject;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.http.TestFollower;
import io.quorate.http.Wire;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class UsageTest {
  private final TestFollower follower = new TestFollower();
  private final Wire wire = new Wire(follower);
  private long version = 100;

  private void put(String key, int valueBytes) {
    follower.store().put(new Mutation(Key.of(key), new byte[valueBytes], 1, ++version));
  }

  private JsonObject usage(String query) {
    wire.send(Wire.request("GET", "/v1/usage?" + query, ""));
    for (int step = 0; step < UsageScan.MAX_STEPS; step++) {
      wire.runTasks();
    }
    return JsonObject.parse(wire.response().body());
  }

  private static List<String> rows(JsonObject page, String list, String name) {
    return page.getObjects(list).stream()
        .map(row -> row.getString(name, "") + " " + row.getLong("bytes", -1))
        .toList();
  }

  @Test
  void sumsTheLiveKeysUnderThePrefix() {
    put("p/a/1", 10);
    put("p/a/x/2", 20);
    put("p/b", 1);
    put("p/c/", 100);
    put("q", 1_000);
    follower.store().put(new Mutation(Key.of("p/d/deleted"), null, 1, ++version));
    JsonObject page = usage("prefix=p/&limit=2");
    assertThat(
            Stream.of("keys", "bytes", "direct_keys", "direct_bytes")
                .map(name -> page.getLong(name, -1)))
        .containsExactly(4L, 150L, 1L, 4L);
    assertThat(rows(page, "folders", "prefix")).containsExactly("p/a/ 42", "p/c/ 104");
    assertThat(rows(page, "largest", "key")).containsExactly("p/c/ 100", "p/a/x/2 20");
    assertThat(page.isNull("next")).isTrue();
  }

  @Test
  void storeBytesAddUpToTheSizeOfTheStore() {
    put("a/1", 10);
    put("b", 5_000);
    assertThat(usage("").requireLong("store_bytes")).isEqualTo(follower.store().sizeBytes());
  }

  @Test
  void firstAndLastFolderAreListedBeyondTheLimit() {
    put("a:", 1);
    put("b:", 50);
    put("c:", 60);
    put("d:", 2);
    JsonObject page = usage("delimiter=:&limit=1");
    assertThat(rows(page, "folders", "prefix")).containsExactly("c: 62", "d: 4", "a: 3");
    assertThat(page.getLong("omitted_folders", -1)).isEqualTo(1);
  }

  @Test
  void cursorThatNamesAFolderDoesNotSkipIt() {
    put("a/", 1);
    put("a/1", 1);
    assertThat(rows(usage("after=a/"), "folders", "prefix")).containsExactly("a/ 4");
  }

  @Test
  void largeFolderTakesSeveralPagesThatSayWhatRemains() {
    int pageKeys = UsageScan.KEYS_PER_STEP * UsageScan.MAX_STEPS;
    for (int i = 0; i < pageKeys + 700; i++) {
      put("a/" + i, 0);
    }
    put("b", 0);
    JsonObject first = usage("prefix=a");
    assertThat(first.getLong("keys", -1)).isEqualTo(pageKeys);
    assertThat(first.getLong("remaining_keys", -1)).isEqualTo(700);
    JsonObject second = usage("prefix=a&after=" + first.getString("next", ""));
    assertThat(second.getLong("keys", -1)).isEqualTo(700);
    assertThat(second.isNull("next")).isTrue();
  }

  @Test
  void scansAreLimitedAndEndWithTheirConnections() {
    for (int i = 0; i < 40 * UsageScan.KEYS_PER_STEP; i++) {
      put("a/" + i, 0);
    }
    List<Wire> scanning = Stream.generate(wire::another).limit(UsageAction.MAX_CONCURRENT).toList();
    scanning.forEach(other -> other.send(Wire.request("GET", "/v1/usage", "")));
    assertThat(usage("prefix=b").getString("detail")).contains("scans already");
    scanning.forEach(other -> other.channel.close());
    assertThat(usage("prefix=b").getLong("keys", -1)).isZero();
  }

  @Test
  void followerThatIsBehindRefusesAndReturnsThePermit() {
    follower.caughtUp = false;
    for (int i = 0; i < UsageAction.MAX_CONCURRENT; i++) {
      assertThat(wire.call("GET", "/v1/usage").status()).isEqualTo(503);
    }
    follower.caughtUp = true;
    assertThat(wire.call("GET", "/v1/usage").status()).isEqualTo(200);
  }
}
