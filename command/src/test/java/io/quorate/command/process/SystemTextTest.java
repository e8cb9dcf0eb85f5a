package io.quorate.command.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class SystemTextTest {

  private static final String FOLDER = "/home/ä/Übung 3";

  @Test
  void childGetsTheBytesThatTheSystemUses() {
    Charset system = StandardCharsets.UTF_8;
    for (Charset arguments : new Charset[] {StandardCharsets.ISO_8859_1, system}) {
      assertThat(SystemText.recoded(FOLDER, system, arguments).getBytes(arguments))
          .as("%s", arguments)
          .isEqualTo(FOLDER.getBytes(system));
    }
  }
}
