package io.quorate.error;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.exchange.RequestOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The server, its metrics and the schema have the same codes. */
final class ErrorCodeTest {

  private static final Path SCHEMA = Path.of("../src/main/resources/io/quorate/http/openapi.yaml");

  @Test
  void schemaListsEveryCodeAndNoOther() throws IOException {
    List<String> listed =
        Files.readAllLines(SCHEMA).stream()
            .map(String::strip)
            .dropWhile(line -> !line.equals("ErrorCode:"))
            .dropWhile(line -> !line.startsWith("- "))
            .takeWhile(line -> line.startsWith("- "))
            .map(line -> line.substring("- ".length()))
            .toList();

    assertThat(listed)
        .containsExactlyInAnyOrderElementsOf(
            Arrays.stream(ErrorCode.values()).map(ErrorCode::label).toList());
  }

  @Test
  void everyReasonOfTheMetricsCountsTheCodeOfItsName() {
    assertThat(RequestOutcome.values())
        // The reason "unavailable" collects the causes that have no label of their own.
        .filteredOn(reason -> reason.isRefusal() && reason != RequestOutcome.UNAVAILABLE)
        .isNotEmpty()
        .allSatisfy(
            reason ->
                assertThat(ErrorCode.ofLabel(reason.label()).map(RequestOutcome::of))
                    .contains(reason));
  }
}
