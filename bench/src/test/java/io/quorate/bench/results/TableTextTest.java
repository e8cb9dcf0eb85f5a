package io.quorate.bench.results;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.table.Table;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TableTextTest {
  @Test
  void markdownEscapesTheSeparator() {
    Table<String> table =
        new Table<>(List.of("a|b")).column("word", word -> word).column("n", word -> "3");

    assertThat(TableText.markdown(table)).isEqualTo("| word | n |\n|---|---|\n| a\\|b | 3 |\n");
  }
}
