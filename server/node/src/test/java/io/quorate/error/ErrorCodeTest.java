package io.quorate.error;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.exchange.RequestOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The server, the manual and the schema have the same codes. */
final class ErrorCodeTest {

  private static final Path PAGE = Path.of("../../docs/reference/errors.md");
  private static final Path SCHEMA = Path.of("../src/main/resources/io/quorate/http/openapi.yaml");

  private static final Pattern ROW =
      Pattern.compile(
          "(?m)^\\| `(\\w+)` \\| (\\d+) \\| [^|]+ \\| (no|maybe) \\| (?:no|yes|other node|same key) \\| [^|]+ \\| `?([^|`]+)`? \\|$");

  private static final List<ErrorCode> MAY_BE_APPLIED =
      List.of(
          ErrorCode.INTERNAL_ERROR,
          ErrorCode.OUTCOME_UNKNOWN,
          ErrorCode.CHANGE_UNCONFIRMED,
          ErrorCode.UNCONFIRMED);

  private record Row(String code, String status, String applied, String reason) {}

  @Test
  void manualHasACompleteRowForEveryCodeAndNoOther() throws IOException {
    List<Row> rows =
        ROW.matcher(Files.readString(PAGE))
            .results()
            .map(row -> new Row(row.group(1), row.group(2), row.group(3), row.group(4)))
            .toList();

    assertThat(rows)
        .containsExactlyInAnyOrderElementsOf(
            Arrays.stream(ErrorCode.values()).map(ErrorCodeTest::expectedRow).toList());
  }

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

  private static Row expectedRow(ErrorCode code) {
    RequestOutcome outcome = RequestOutcome.of(code);
    return new Row(
        code.label(),
        Integer.toString(code.status()),
        MAY_BE_APPLIED.contains(code) ? "maybe" : "no",
        outcome.isRefusal() ? outcome.label() : "–");
  }
}
