package io.quorate.bench.publish;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Markdown with generated blocks, each between the lines {@code <!-- figures: NAME -->} and {@code
 * <!-- end -->}.
 */
record MarkedText(String text) {
  private static final Pattern BLOCK =
      Pattern.compile("(?s)<!-- figures: (\\S+) -->\n.*?<!-- end -->");

  /** The text with new contents in all blocks, whose names must be exactly these. */
  String with(Map<String, String> blocks) {
    List<String> names =
        BLOCK.matcher(text).results().map(block -> block.group(1)).sorted().toList();
    if (!names.equals(blocks.keySet().stream().sorted().toList())) {
      throw new IllegalArgumentException(
          "expected the blocks " + blocks.keySet() + ", found " + names);
    }
    return BLOCK
        .matcher(text)
        .replaceAll(
            block ->
                Matcher.quoteReplacement(
                    "<!-- figures: "
                        + block.group(1)
                        + " -->\n\n"
                        + blocks.get(block.group(1))
                        + "\n<!-- end -->"));
  }

  /** The text outside the blocks. */
  String prose() {
    return BLOCK.matcher(text).replaceAll("");
  }
}
