package io.quorate.http.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What a browser gets, and what other programs get. */
final class PageTest {

  /** Other files that a file of the page names. */
  private static final Pattern NAMED = Pattern.compile("(?:\"page/|from '\\./)([a-z-]+\\.[a-z]+)");

  private static final String BROWSER =
      "Accept: text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8";

  private final Wire wire = new Wire(new TestLeader(2));

  @Test
  void onlyBrowsersGetThePage() {
    ReceivedResponse page = wire.call("GET", "/", BROWSER);
    assertThat(page.status()).isEqualTo(200);
    assertThat(page.header("Content-Type")).isEqualTo("text/html; charset=utf-8");
    assertThat(page.header("Content-Security-Policy")).contains("default-src 'none'");
    for (String accept : List.of("Accept: application/json", "Accept: */*", "X-None: 1")) {
      ReceivedResponse none = wire.call("GET", "/", accept);
      assertThat(none.status()).isEqualTo(404);
      assertThat(none.text()).contains("\"detail\":\"there is nothing at /\"");
    }
  }

  @Test
  void pageNeedsNothingButItsOwnFiles() {
    Set<String> files = new HashSet<>();
    read(wire.call("GET", "/", BROWSER).text(), files);
    assertThat(files).hasSizeGreaterThan(8);
  }

  private void read(String text, Set<String> files) {
    assertThat(text.replace("http://www.w3.org/2000/svg", "")).doesNotContain("://");
    Matcher named = NAMED.matcher(text);
    while (named.find()) {
      if (files.add(named.group(1))) {
        ReceivedResponse file = wire.call("GET", "/page/" + named.group(1));
        assertThat(file.status()).as(named.group(1)).isEqualTo(200);
        read(file.text(), files);
      }
    }
  }

  /** If one module fails to load, no script runs, and the page keeps its initial text. */
  @Test
  void pageWithoutItsScriptsOffersAReloadAndClaimsNoActivity() {
    assertThat(wire.call("GET", "/", BROWSER).text())
        .containsPattern("id=\"summary\"[^>]*>[^<]*<a href=\"\">reload")
        .doesNotContain("Looking for", "Sampling");
  }

  @Test
  void otherFilesAreNotServed() {
    for (String path : List.of("/page/", "/page/Page.class", "/page/x.js", "/page/..%2Fa.css")) {
      assertThat(wire.call("GET", path).status()).as(path).isEqualTo(404);
    }
  }
}
