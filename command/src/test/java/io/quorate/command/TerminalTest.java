package io.quorate.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TerminalTest {
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final Terminal terminal =
      new Terminal(
          InputStream.nullInputStream(), printed, new PrintStream(printed, true, UTF_8), Map.of());

  @Test
  void everyWayToPrintTextEscapesControlCharacters() throws IOException {
    String text = "\u00e9\t\u001b\r\u009b\u202e";
    terminal.println(text);
    for (PrintStream stream : List.of(terminal.err(), terminal.printer())) {
      stream.println(text);
      stream.println((Object) text);
      stream.printf(Locale.ROOT, "%s%n", text);
      stream.append(text).println();
    }
    assertThat(printed.toString(UTF_8).lines())
        .hasSize(9)
        .containsOnly("\u00e9\t\\u001B\\u000D\\u009B\\u202E");
  }

  @Test
  void jsonOfEveryCharacterIsPrintableAndParsesToTheSameText() throws IOException {
    int[] all =
        IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
            .filter(each -> Character.getType(each) != Character.SURROGATE)
            .toArray();
    String text = new String(all, 0, all.length);

    terminal.printJson(json -> json.writeStringField("value", text));

    assertThat(printed.toString(UTF_8).replaceAll("[^\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+", ""))
        .isEqualTo("\n");
    try (JsonParser parser = new JsonFactory().createParser(printed.toByteArray())) {
      parser.nextToken();
      parser.nextValue();
      assertThat(parser.getText().equals(text)).as("the parsed text is equal").isTrue();
    }
  }

  @Test
  void characterBeyondSixteenBitsIsEscapedAsInJson() {
    assertThat(ControlCharacters.escape("\udb40\udc41\ud83d\ude00"))
        .isEqualTo("\\uDB40\\uDC41\ud83d\ude00");
  }

  @Test
  void progressKeepsItsOwnControlSequence() {
    new ProgressLine(terminal.err(), /* live= */ true, 80, () -> 0).draw("\u009b");
    assertThat(printed.toString(UTF_8)).isEqualTo(Screen.ERASE_LINE + "\\u009B");
  }
}
