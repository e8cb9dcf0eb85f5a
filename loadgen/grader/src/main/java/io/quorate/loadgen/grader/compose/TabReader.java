package io.quorate.loadgen.grader.compose;

import java.util.BitSet;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Lets a tab separate tokens, as section 6.2 of YAML 1.2 allows and SnakeYAML does not. The scanner
 * sees a space when it peeks. It copies scalars without peeking, so they keep their tabs.
 */
final class TabReader extends StreamReader {
  /** The positions, in code points, of the tabs that are neither indentation nor escaped. */
  private final BitSet separators = new BitSet();

  TabReader(String yaml) {
    super(yaml);
    int[] text = yaml.codePoints().toArray();
    int lineStart = 0;
    boolean indenting = true;
    for (int at = 0; at < text.length; at++) {
      boolean endsLine = text[at] == '\n' || text[at] == '\r';
      if (endsLine) {
        lineStart = at + 1;
        indenting = true;
      } else if (text[at] == '\t') {
        separators.set(at, at == 0 || text[at - 1] != '\\');
      } else if (indenting && text[at] != ' ') {
        indenting = false;
        if (text[at] != '#') {
          separators.clear(lineStart, at);
        }
      }
    }
  }

  @Override
  public int peek() {
    return peek(0);
  }

  @Override
  public int peek(int ahead) {
    int found = super.peek(ahead);
    return separators.get(getIndex() + ahead) ? ' ' : found;
  }
}
