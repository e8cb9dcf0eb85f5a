package io.quorate.command.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TableTest {
  private static Table<String> words(String... words) {
    return new Table<>(List.of(words))
        .column("word", Table.LEFT, word -> word)
        .cells("n", 3, word -> Cell.of("" + word.length()).unreliableIf(word.length() < 2));
  }

  @Test
  void textColumnsHaveTheirMinimumWidthAndGrowToTheLongestCell() {
    assertThat(words("quorum", "of").text(2))
        .containsExactly("word      n", "quorum    6", "of        2");
  }

  @Test
  void textMarksUnreliableCells() {
    assertThat(words("w").text(1)).containsExactly("word   n", "w     ~1");
    assertThat(words("w").hasUnreliableCell()).isTrue();
    assertThat(words("of").hasUnreliableCell()).isFalse();
  }

  @Test
  void csvQuotesOnlyTheFieldsThatNeedIt() {
    assertThat(words("a b", "a,\"b").csv()).isEqualTo("word,n\r\na b,3\r\n\"a,\"\"b\",4\r\n");
  }
}
