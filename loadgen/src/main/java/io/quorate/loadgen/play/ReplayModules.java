package io.quorate.loadgen.play;

import io.quorate.charts.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Embeds the page's modules in a saved session, as an import map of {@code data:} URLs. */
final class ReplayModules {

  private static final String REPLAY = "replay.js";

  /** The modules that send requests. {@link #REPLAY} has their exports, and takes their place. */
  private static final Set<String> ONLINE =
      Set.of("api.js", "eventfeed.js", "feed.js", "playfeed.js");

  /** The end of an import statement. A type import in a comment has no semicolon. */
  private static final Pattern IMPORT = Pattern.compile("from '\\./([a-z]+\\.js)';");

  private static final String START =
      """
      <script type="module">
      import 'play.js';
      import { showPlayer } from 'replay.js';
      showPlayer(document.querySelector('header'));
      </script>
      """;

  private ReplayModules() {}

  /** The script elements that define the modules and start the replay. */
  static String html() {
    Map<String, String> urls = new TreeMap<>();
    sources().forEach((name, source) -> urls.put(name, dataUrl(source)));
    String importMap = Json.compact(Map.of("imports", urls));
    return "<script type=\"importmap\">" + importMap + "</script>\n" + START;
  }

  /** The modules by name. Their imports are bare names, because a data URL cannot be a base. */
  static Map<String, String> sources() {
    Map<String, String> sources = new TreeMap<>();
    addWithImports("play.js", sources);
    return sources;
  }

  private static void addWithImports(String name, Map<String, String> sources) {
    if (sources.containsKey(name)) {
      return;
    }
    String source = PageFiles.text(name);
    sources.put(
        name, IMPORT.matcher(source).replaceAll(from -> "from '" + offline(from.group(1)) + "';"));
    IMPORT
        .matcher(source)
        .results()
        .forEach(from -> addWithImports(offline(from.group(1)), sources));
  }

  private static String offline(String name) {
    return ONLINE.contains(name) ? REPLAY : name;
  }

  private static String dataUrl(String source) {
    return "data:text/javascript;base64,"
        + Base64.getEncoder().encodeToString(source.getBytes(StandardCharsets.UTF_8));
  }
}
