package io.quorate.charts.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class JsonTest {
  @Test
  void numbersHaveNoExponent() {
    JsonNode numbers = Json.MAPPER.valueToTree(List.of(1.25e7, 2e-4, 0.0, 100.0, 7));

    assertThat(Json.compact(numbers)).isEqualTo("[12500000.0,0.0002,0.0,100.0,7]");
    assertThat(Json.pretty(numbers)).isEqualTo("[ 12500000.0, 0.0002, 0.0, 100.0, 7 ]\n");
  }
}
