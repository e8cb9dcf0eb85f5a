package io.quorate.bench.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandException;
import org.junit.jupiter.api.Test;

final class SelectionTest {
  @Test
  void selectionKeepsEverythingOfAKindThatItDoesNotName() throws CommandException {
    Selection selection = Selection.parse("python,batch-get,list");
    assertThat(selection.of(Feature.class)).containsExactly(Feature.BATCH_GET, Feature.LIST);
    assertThat(selection.of(Interface.class)).containsExactly(Interface.PYTHON);
    assertThat(selection.of(Variant.class)).containsExactly(Variant.values());
  }
}
