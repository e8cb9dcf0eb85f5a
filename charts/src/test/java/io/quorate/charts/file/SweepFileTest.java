package io.quorate.charts.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.charts.ResultBuilder;
import io.quorate.charts.Sweep;
import io.quorate.charts.Sweeps;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepFileTest {
  @TempDir Path directory;
  private Path file;

  @BeforeEach
  void name() {
    file = directory.resolve("results").resolve("sweep.json");
  }

  @Test
  void everyKindOfSweepIsReadBackEqual() throws Exception {
    for (Sweep sweep :
        List.of(
            Sweeps.complete(),
            Sweeps.open(),
            Sweeps.partial(),
            Sweeps.empty(),
            Sweeps.withStaleness(),
            Sweeps.withIntervals(Sweeps.twoContinents(), 0.02))) {
      SweepFile.write(sweep, file);
      assertThat(SweepFile.read(file)).isEqualTo(sweep);
    }
  }

  @ParameterizedTest
  @CsvSource({"closed, UTF-8", "open, UTF-16LE"})
  void publishedFileSavedOnWindowsIsRewrittenAsPublished(String name, Charset charset)
      throws Exception {
    Path published = Path.of("published", name, SweepFile.NAME);
    String saved = "\ufeff" + String.join("\r\n", Files.readAllLines(published));
    Path copy = Files.writeString(directory.resolve(name), saved, charset);
    SweepFile.write(SweepFile.read(copy), file);
    assertThat(file).hasSameTextualContentAs(published);
  }

  @Test
  void failedProofIsReadBackEqual() throws Exception {
    Sweep failed =
        Sweeps.sweep(
            Sweeps.settings(Sweep.Mode.CLOSED),
            List.of(),
            true,
            new Sweep.Proof(false, 6, 99, null, List.of("key \"k/ü\" differs", "late\nwrite")));
    SweepFile.write(failed, file);
    assertThat(SweepFile.read(file)).isEqualTo(failed);
  }

  @Test
  void resultWithoutConfirmedWriteHasNoFigures() throws Exception {
    SweepFile.write(Sweeps.partial(), file);
    assertThat(Files.readString(file)).containsOnlyOnce("\"latency\" : null");
  }

  @Test
  void sweepRefusesContradictoryAndDuplicateResults() {
    ResultBuilder uncounted = new ResultBuilder(Sweeps.read(1));
    uncounted.count = 0;
    assertThatThrownBy(uncounted::result).hasMessageStartingWith("/latency: expected null");
    Sweep.Result twice = Sweeps.cutShort(Sweep.Load.LIGHT, 2);
    assertThatThrownBy(
            () ->
                Sweeps.sweep(
                    Sweeps.settings(Sweep.Mode.CLOSED), List.of(twice, twice), false, null))
        .hasMessage("/results/1: expected one result only of light w=2 write");
  }

  @Test
  void fileWithoutTheStalenessFieldIsAccepted() throws Exception {
    SweepFile.write(Sweeps.complete(), file);
    String text = Files.readString(file);
    String without = text.replaceFirst("\"staleness\" : \\[ ],", "");
    assertThat(without).isNotEqualTo(text);
    Files.writeString(file, without);
    assertThat(SweepFile.read(file)).isEqualTo(Sweeps.complete());
  }

  @Test
  void unknownFieldsAreIgnored() throws Exception {
    SweepFile.write(Sweeps.complete(), file);
    String text =
        Files.readString(file).replaceFirst("\"schema\"", "\"more\" : [ { } ], \"schema\"");
    Files.writeString(file, text);
    assertThat(SweepFile.read(file)).isEqualTo(Sweeps.complete());
  }

  @Test
  void writingLeavesNothingElseInTheDirectory() throws Exception {
    SweepFile.write(Sweeps.complete(), file);
    SweepFile.write(Sweeps.complete(), file);
    try (var files = Files.list(file.getParent())) {
      assertThat(files).containsExactly(file);
    }
  }

  @Test
  void fieldNamesIncludeTheirUnits() throws Exception {
    SweepFile.write(Sweeps.complete(), file);
    assertThat(Files.readString(file))
        .contains(
            "\"min_delay_ms\" : 0.1",
            "\"max_value_bytes\" : 64",
            "\"timeout_ms\" : 5000",
            "\"value_us\" : ",
            "\"residual_us\" : ");
  }

  @Test
  void writerRefusesANumberThatIsNaN() {
    ResultBuilder draft = new ResultBuilder(Sweeps.read(1));
    draft.seconds = Double.NaN;
    Sweep unusable = Sweeps.sweep(Sweeps.open().settings(), List.of(draft.result()), false, null);
    assertThatThrownBy(() -> SweepFile.write(unusable, file))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("seconds is NaN");
    assertThat(file).doesNotExist();
  }

  @Test
  void truncatedFileIsRefusedInOneLineThatNamesIt() throws Exception {
    Sweep sweep = Sweeps.partial();
    SweepFile.write(sweep, file);
    byte[] content = Files.readAllBytes(file);
    int end = new String(content, StandardCharsets.UTF_8).strip().length();
    for (int length = 0; length < end; length += length < 500 ? 1 : 97) {
      Files.write(file, Arrays.copyOf(content, length));
      assertThat(refusal())
          .startsWith(file + ": ")
          .doesNotContain("\n", "Exception")
          .containsAnyOf("is empty", "ends too early", "Unrecognized token", "Decimal point not");
    }
    Files.write(file, Arrays.copyOf(content, end));
    assertThat(SweepFile.read(file)).isEqualTo(sweep);
  }

  @Test
  void refusalOfATruncatedFileReportsWhereItEnds() throws Exception {
    SweepFile.write(Sweeps.complete(), file);
    Files.writeString(file, Files.readString(file).lines().limit(3).reduce("", String::concat));
    assertThat(refusal())
        .matches(".*sweep.json: line 1, column \\d+: the file ends too early; expected the rest.*");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "schema" : 2 | "schema" : 1 | line 2, column 14, /schema: got 1, expected 2, the schema
          "schema" : 2 | "schema" : "2" | line 2, column 14, /schema: got "2", expected an integer
          "schema" : 2, | | line 1, column 1: expected a field "schema", found none
          "followers" : 5 | "followers" : 0 | /settings/followers: got 0, expected an integer
          "followers" : 5 | "followers" : 5.5 | /settings/followers: got 5.5, expected an integer
          "timeout_ms" : 5000 | "timeout_ms" : 0 | /settings/timeout_ms: got 0, expected an integer
          "seed" : -7 | "seed" : 99999999999999999999 | /settings/seed: got 99999999999999999999
          "max_delay_ms" : 1.0 | "max_delay_ms" : -1 | got -1, expected a number of milliseconds
          "max_delay_ms" : 1.0 | "max_delay_ms" : 0 | got 0, expected min_delay_ms, 0.1, or more
          "rate" : 4000.0 | "rate" : null | /settings/rate: got null, expected a number of requests
          "mode" : "open" | "mode" : "closed" | /settings/rate: got 4000.0, expected null, for the
          "mode" : "open" | "mode" : "both" | /settings/mode: got "both", expected one of closed,
          "reads" : 0.5 | "reads" : 50 | /settings/reads: got 50, expected a share from 0 to 1
          "theta" : 0.99 | "theta" : null | /settings/theta: got null, expected a number of skew
          "writes" : null | "writes" : 1 | /settings/duration_s: got 10.0, expected null, for there
          "max_value_bytes" : 1024 | "max_value_bytes" : 1 | got 1, expected an integer from 64
          "seconds" : 10.0 | "seconds" : 1e999 | /results/0/seconds: got
          "load" : "open" | "load" : "light" | /results/0/mode: got "open", expected the mode that
          "rate_reached" : true | "rate_reached" : 1 | /results/0/rate_reached: got 1, expected true
          "quorum" : 1 | "quorum" : 6 | /results/0/quorum: got 6, expected an integer from 0 to 5
          "quorum" : 1 | "quorum" : 2 | /results/3: got an object, expected one result only of open
          "count" : 20000 | "count" : 0 | /results/0/latency: got an object, expected null, for no
          "beyond" : 20000, | | /results/0/latency/mean: expected a field "beyond", found none
          "p50" : { | "p51" : { | /results/0/latency: expected a field "p50"
          "value_us" : | "value_us" : "fast", "us" : | /mean/value_us: got "fast", expected a number
          "spectrum" : [ [ | "spectrum" : [ [ 1, | /results/0/spectrum/0: got a list, expected a pair
          "spectrum" : [ [ 0.0 | "spectrum" : [ [ 2.0 | /spectrum/1/0: got 1.0, expected a percentile
          "load" : "open" | "load" : "heavy" | /results/0/load: got "heavy", expected one of light,
          "complete" : true | "complete" : "yes" | /complete: got "yes", expected true or false
          "proof" : { | "proof" : [ | not well-formed
          "complete" : true, | "complete" : true, "complete" : true, | Duplicate field 'complete'
          2026-11-22T14:00:00Z | yesterday | line 3, column 18, /started_at: got "yesterday"
          "results" : [ | "results" : 3, "results_" : [ | /results: got 3, expected a list
          2026-11-22T14:00:00Z | yester\\nday\\u001b | /started_at: got "yester\\nday\\u001b", expected
          "proof" : { | "proof" : [ { "a\\nb" : 1, "a\\nb" : 2 } ], "x" : { | Duplicate field 'a\\nb'
          "p50" : { | "p50" : { "value_us" : 9e9, "beyond" : 1, "low_us" : null, "high_us" : null }, "x" : { | /results/0/latency/p90/value_us: got
          "p50" : { | "p50" : { "value_us" : 1, "beyond" : 1, "low_us" : 3, "high_us" : 2 }, "x" : { | /latency/p50/high_us: got 2, expected low_us, 3, or more
          "spectrum" : [ [ 0.0 | "spectrum" : [ [ 0.0, 9e9 ], [ 0.5 | /results/0/spectrum/1/1: got
          "completions" : [ | "completions" : [ { "quorum" : 2, "followers" : [ ] }, | /completions/2/quorum: got 2, expected each quorum once
          "errors" : 0 | "errors" : null | /results/0/errors: got null, expected an integer
          "errors" : 0 | "errors" : NaN | not well-formed JSON: Non-standard token 'NaN'
          "mode" : "open" | "mode" : 1 | /settings/mode: got 1, expected one of closed, open
          "os" : | "os" : 7, "x" : | /machine/os: got 7, expected a string
          "proof" : { | "x" : { | line 1, column 1: expected a field "proof", found none
          "problems" : [ ] | "problems" : [ null ] | /proof/problems/0: got null, expected a string
          """)
  void refusalOfAnInvalidFieldNamesItsLocationAndWhatWasExpected(
      String from, String to, String expected) throws Exception {
    SweepFile.write(Sweeps.open(), file);
    String text = Files.readString(file);
    assertThat(text).contains(from);
    int at = text.indexOf(from);
    Files.writeString(
        file, text.substring(0, at) + (to == null ? "" : to) + text.substring(at + from.length()));
    assertThat(refusal()).startsWith(file + ": line ").contains(expected).doesNotContain("\n", "`");
  }

  @Test
  void textAfterTheEndIsRefused() throws Exception {
    SweepFile.write(Sweeps.complete(), file);
    Files.writeString(file, Files.readString(file) + "{}");
    assertThat(refusal()).endsWith(": expected the end of the file");
  }

  @Test
  void fileThatIsNotASweepIsRefused() throws Exception {
    Files.createDirectories(file.getParent());
    Files.writeString(file, "[]");
    assertThat(refusal()).isEqualTo(file + ": line 1, column 1: got a list, expected an object");
    Files.write(file, new byte[] {'{', '"', (byte) 0xff, (byte) 0xff, '"', ':', '1', '}'});
    assertThat(refusal()).contains("not well-formed JSON").doesNotContain("\n");
    Files.writeString(file, "[".repeat(1000));
    assertThat(refusal()).contains("not well-formed JSON").doesNotContain("\n");
  }

  @Test
  void refusalNamesAMissingFileOrADirectory() throws IOException {
    assertThat(refusal()).isEqualTo(file + ": no such file; expected a sweep's results");
    Files.createDirectories(file);
    assertThat(refusal()).startsWith(file + ": cannot be read: ");
  }

  private String refusal() {
    UnusableSweepException refused =
        catchThrowableOfType(UnusableSweepException.class, () -> SweepFile.read(file));
    assertThat(refused).isNotNull();
    return String.valueOf(refused.getMessage());
  }
}
