package io.quorate.loadgen.play;

import io.quorate.command.Resources;
import java.util.List;
import java.util.regex.Pattern;

/** The files of the page: most are the same as on every node. */
final class PageFiles {

  /** The tags that load the playground's own files. */
  private static final String PLAYGROUND_TAGS =
      """
      <link rel="stylesheet" href="page/play.css">
      <script type="module" src="page/play.js"></script>
      <script type="module" src="page/exercises.js"></script>
      """;

  private static final String NODE_PAGE_PATH = "/io/quorate/http/page/";

  /** The lab sheet is written for six nodes on the ports from 8080. */
  private static final Pattern LAB_PORT = Pattern.compile("\\b808([0-5])\\b");

  private PageFiles() {}

  /** A node's page, extended with the playground. */
  static String html() {
    return text("index.html").replace("<header>", PLAYGROUND_TAGS + "<header>");
  }

  /** The lab sheet, which the build copies from the docs, with the ports of these nodes. */
  static String labSheet(List<Integer> ports) {
    return LAB_PORT
        .matcher(text("lab.md"))
        .replaceAll(
            port -> {
              int node = Integer.parseInt(port.group(1));
              return ports.get(Math.min(node, ports.size() - 1)).toString();
            });
  }

  static String text(String name) {
    String resource = PageFiles.class.getResource(name) == null ? NODE_PAGE_PATH + name : name;
    return Resources.text(PageFiles.class, resource);
  }

  /** Whether there is such a file. */
  static boolean has(String name) {
    return name.matches("[a-z]+\\.[a-z]+")
        && (PageFiles.class.getResource(name) != null
            || PageFiles.class.getResource(NODE_PAGE_PATH + name) != null);
  }
}
