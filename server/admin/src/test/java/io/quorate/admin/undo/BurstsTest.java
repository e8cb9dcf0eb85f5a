package io.quorate.admin.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.undo.History.Row;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where one burst ends and the next begins. */
final class BurstsTest {
  private final List<String> lines = new ArrayList<>();
  private final Bursts bursts =
      new Bursts(
          burst -> lines.add(burst.kind() + " " + burst.rows() + " after " + burst.before()));

  private long version;

  /** The time of the next writes; 0 for a history without times. */
  private long millis;

  @Test
  void deleteByPrefixStaysOneBurstWhileOthersWriteBetweenItsPages() throws IOException {
    write("delete", 1_000, 1_000);
    write("put", 0, 1);
    write("delete", 0, 1);
    version += 5_000;
    write("delete", 2_000, 1_000);
    write("delete", 3_000, 20);
    assertBursts("DELETE 2020 after 1.0", "WRITE 1 after 1.1000", "DELETE 1 after 1.1001");
  }

  @Test
  void deletesByPrefixAreNotMerged() throws IOException {
    write("delete", 1_000, 50);
    write("delete", 2_000, 50);
    write("delete", 3_000, 1_000);
    write("delete", 4_000, 1);
    write("delete", 1_100, 1_000);
    write("delete", 5_000, 2);
    assertBursts(
        "DELETE 50 after 1.0",
        "DELETE 50 after 1.50",
        "DELETE 1001 after 1.100",
        "DELETE 1002 after 1.1101");
  }

  @Test
  void pauseEndsABurst() throws IOException {
    millis = 10_000;
    putEach(0, 10);
    version += 5_000;
    millis += 500;
    putEach(10, 10);
    millis += 3_000;
    putEach(20, 10);
    assertBursts("WRITE 20 after 1.0", "WRITE 10 after 1.5020");
  }

  @Test
  void withoutTimesManyOtherWritesEndABurst() throws IOException {
    putEach(0, 10);
    version += 500;
    putEach(10, 10);
    assertBursts("WRITE 10 after 1.0", "WRITE 10 after 1.510");
  }

  @Test
  void overwritesOfOneKeyAreOneBurst() throws IOException {
    putEach(0, 10);
    for (int i = 0; i < 30; i++) {
      write("put", 3, 1);
    }
    putEach(10, 10);
    assertBursts("WRITE 10 after 1.0", "WRITE 30 after 1.10", "WRITE 10 after 1.40");
  }

  private void putEach(int firstKey, int count) throws IOException {
    for (int i = 0; i < count; i++) {
      write("put", firstKey + i, 1);
    }
  }

  /** One batch, whose keys are consecutive numbers. */
  private void write(String event, int firstKey, int count) throws IOException {
    var before = new Revision(1, version);
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] value = event.equals("put") ? new byte[0] : null;
      var write = new Mutation(Key.of(Integer.toString(firstKey + i)), value, 1, ++version);
      rows.add(
          new Row(event, write, millis, millis, /* witnessed= */ true, before, Replaced.PERMANENT));
    }
    bursts.add(rows);
  }

  private void assertBursts(String... expected) throws IOException {
    bursts.flush();
    assertThat(lines).containsExactly(expected);
  }
}
