package io.quorate.loadgen.play;

import io.quorate.command.Resources;

/** The files of the page: most are the same as on every node. */
final class PageFiles {

  /** The tags that load the playground's own files. */
  private static final String PLAYGROUND_TAGS =
      """
      <link rel="stylesheet" href="page/play.css">
      <script type="module" src="page/play.js"></script>
      """;

  private static final String NODE_PAGE_PATH = "/io/quorate/http/page/";

  private PageFiles() {}

  /** A node's page, extended with the playground. */
  static String html() {
    return text("index.html").replace("<header>", PLAYGROUND_TAGS + "<header>");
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
