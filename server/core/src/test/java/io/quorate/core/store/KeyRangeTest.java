package io.quorate.core.store;

import static io.quorate.core.Writes.mutation;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.store.KeyPage.Visibility;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ranges, descending order and groups, compared with a sorted map. */
final class KeyRangeTest {
  /** Their UTF-16 order equals that of their bytes, so the model can use strings. */
  private static final List<String> PARTS = List.of("a", "b", "/", "/", "0", "\u0000", "\u00e9");

  private final Store store = new Store(HeapRegions.NONE);
  private final NavigableMap<String, Long> model = new TreeMap<>();
  private long version;

  private record Query(String prefix, String after, String end, boolean reverse, String delimiter) {
    KeyRange range() {
      return new KeyRange(Key.of(prefix), Key.of(after), Key.of(end), reverse, Key.of(delimiter));
    }

    Query continuedAfter(Key next) {
      return new Query(prefix, next.toString(), end, reverse, delimiter);
    }

    @Nullable String groupOf(String key) {
      int at = delimiter.isEmpty() ? -1 : key.indexOf(delimiter, prefix.length());
      return at < 0 ? null : key.substring(0, at + delimiter.length());
    }

    boolean selects(String key) {
      return key.startsWith(prefix)
          && (end.isEmpty() || key.compareTo(end) < 0)
          && (after.isEmpty() || !isThrough(key, after));
    }

    boolean isThrough(String key, String last) {
      return last.equals(groupOf(key))
          || (reverse ? key.compareTo(last) >= 0 : key.compareTo(last) <= 0);
    }

    String describe(String key, long keyVersion) {
      return Objects.requireNonNullElse(groupOf(key), key + "@" + keyVersion);
    }
  }

  /** Writes come between the reader's look-ups, also while it corrects the page. */
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3})
  void everyPageAgreesWithASortedMapAmidWrites(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    for (int i = 0; i < 1_000; i++) {
      writeAtRandom(random);
    }
    for (int round = 0; round < 300; round++) {
      Query query =
          new Query(
              text(random, 0, 2),
              random.nextBoolean() ? "" : text(random, 1, 3),
              random.nextBoolean() ? "" : text(random, 1, 3),
              random.nextBoolean(),
              List.of("", "/", "/", "//", "\u00e9").get(random.nextInt(5)));
      Set<String> seen = new LinkedHashSet<>();
      while (query != null) {
        KeyPage page = pageAmidWrites(query, random.nextInt(1, 60), random);
        Key next = page.next();
        assertThat(shown(query, page))
            .as("seed %d, %s", seed, query)
            .isEqualTo(expected(query, next));
        page.ungrouped().forEach(item -> assertThat(seen.add(item.key().toString())).isTrue());
        page.groups().forEach(group -> assertThat(seen.add(group.toString())).isTrue());
        query = next == null ? null : query.continuedAfter(next);
      }
    }
  }

  private KeyPage pageAmidWrites(Query query, int limit, SplittableRandom random) {
    Function<Key, @Nullable Entry> lookup =
        key -> {
          Entry entry = store.newest(key);
          if (random.nextInt(8) == 0) {
            write(key.toString(), random.nextBoolean());
          } else if (random.nextInt(4) == 0) {
            writeAtRandom(random);
          }
          return entry;
        };
    KeyPage page = KeyPage.readAtomically(store, query.range(), limit, lookup);
    KeyPage read = page == null ? KeyPage.of(store, query.range(), limit, Visibility.NEWEST) : page;
    assertThat(read.items()).hasSizeLessThanOrEqualTo(limit);
    return read;
  }

  @ParameterizedTest
  @ValueSource(ints = {-2, -1, 0, 1})
  void groupIsListedOnceWhereverTheScanOfDeletedKeysEnds(int offset) {
    for (int i = 0; i < KeyPage.MAX_SCANNED + offset; i++) {
      write("a" + i, false);
    }
    write("b/", false);
    write("b/1", false);
    write("b/2", true);
    write("b/3", true);
    for (boolean reverse : new boolean[] {false, true}) {
      List<String> all = new ArrayList<>();
      for (Query query = new Query("", "", "", reverse, "/"); query != null; ) {
        KeyPage page = KeyPage.of(store, query.range(), 10, Visibility.NEWEST);
        all.addAll(shown(query, page));
        Key next = page.next();
        query = next == null ? null : query.continuedAfter(next);
      }
      assertThat(all).containsExactly("b/");
    }
  }

  @Test
  void groupCostsOneLookUpAndIgnoresWritesToItsOtherKeys() {
    for (int i = 0; i < 1_000; i++) {
      write("a/" + i, true);
    }
    List<Key> lookedUp = new ArrayList<>();
    KeyPage page =
        KeyPage.readAtomically(
            store,
            new Query("", "", "", false, "/").range(),
            10,
            key -> {
              lookedUp.add(key);
              write("a/7", true);
              return store.newest(key);
            });
    assertThat(Objects.requireNonNull(page).groups()).containsExactly(Key.of("a/"));
    assertThat(lookedUp).hasSize(1);
  }

  private static List<String> shown(Query query, KeyPage page) {
    return page.items().stream()
        .map(item -> query.describe(item.key().toString(), item.entry().version()))
        .toList();
  }

  private List<String> expected(Query query, @Nullable Key next) {
    String last = next == null ? null : next.toString();
    return (query.reverse() ? model.descendingMap() : model)
        .entrySet().stream()
            .filter(entry -> query.selects(entry.getKey()))
            .filter(entry -> last == null || query.isThrough(entry.getKey(), last))
            .map(entry -> query.describe(entry.getKey(), entry.getValue()))
            .distinct()
            .toList();
  }

  private void writeAtRandom(SplittableRandom random) {
    String key = text(random, 1, 4);
    boolean put = random.nextInt(3) > 0;
    write(key, put);
    if (!put && random.nextBoolean()) {
      store.remove(Key.of(key), 1, version);
    }
  }

  private void write(String key, boolean put) {
    store.apply(mutation(key, put ? "v" : null, 1, ++version));
    model.remove(key);
    if (put) {
      model.put(key, version);
    }
  }

  private static String text(SplittableRandom random, int minParts, int maxParts) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(minParts, maxParts + 1); i > 0; i--) {
      text.append(PARTS.get(random.nextInt(PARTS.size())));
    }
    return text.toString();
  }
}
