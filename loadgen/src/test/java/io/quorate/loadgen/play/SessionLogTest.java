package io.quorate.loadgen.play;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A session is one file that needs nothing else. */
final class SessionLogTest {

  private final SessionLog log = new SessionLog();

  @Test
  void fileContainsTheEventsAndReferencesNoOtherFile() {
    log.add("play", "{\"text\":\"</script><b>\"}");
    String html = log.html();
    assertThat(html)
        .contains("\"play\",{\"text\":\"<\\/script><b>\"}]")
        .contains("showPlayer")
        .doesNotContain("=\"page/");
    assertThat(html.split("</script>", -1)).as("scripts").hasSize(4);
  }

  @Test
  void onlyTheLastWritesOfAnEventAreKept() {
    StringBuilder writes = new StringBuilder();
    for (int number = 1; number <= 40; number++) {
      writes.append(number == 1 ? "" : ",").append("{\"token\":\"1.").append(number).append("\"}");
    }
    log.add("figures", "{\"status\":{},\"writes\":[" + writes + "]}");
    assertThat(log.html())
        .contains("\"writes\":[{\"token\":\"1.29\"},", "{\"token\":\"1.40\"}]}]")
        .doesNotContain("1.28");
  }
}
