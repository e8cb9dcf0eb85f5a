package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DefaultDirectoryTest {

  @Test
  void eachPortHasADirectoryOfItsOwn() throws InvalidVariableException {
    assertThat(directory(Map.of())).contains(Path.of("quorate-data/port-8080").toAbsolutePath());
    assertThat(directory(Map.of("PORT", "8081", "DATA_DIR", "")))
        .contains(Path.of("quorate-data/port-8081").toAbsolutePath());
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "NONE", " none "})
  void noneChoosesMemory(String value) throws InvalidVariableException {
    assertThat(directory(Map.of("DATA_DIR", value, "PORT", "0"))).isEmpty();
  }

  @Test
  void directoryCanBeCalledNone() throws InvalidVariableException {
    assertThat(directory(Map.of("DATA_DIR", "./none"))).contains(Path.of("./none"));
  }

  @Test
  void nodeOnAnyPortHasToChoose() {
    assertThatThrownBy(() -> directory(Map.of("PORT", "0")))
        .hasMessageStartingWith("DATA_DIR: ")
        .hasMessageContainingAll("PORT=0", "DATA_DIR=none");
  }

  private static Optional<Path> directory(Map<String, String> variables)
      throws InvalidVariableException {
    return NodeConfig.read(new Environment(variables)).dataDirectory();
  }
}
