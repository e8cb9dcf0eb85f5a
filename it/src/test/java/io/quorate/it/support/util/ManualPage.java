package io.quorate.it.support.util;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The code blocks of a page of the manual in one language, with the output that the page shows. */
public record ManualPage(List<Block> blocks) {

  /** The output is empty unless a text block follows the code. */
  public record Block(String code, String output) {}

  public static ManualPage read(Path file, String language) {
    return parse(Unchecked.get(() -> Files.readString(file)), language);
  }

  /** Replaces the URLs of the manual's nodes with this one. */
  public static ManualPage read(Path file, String language, String url) {
    String page = Unchecked.get(() -> Files.readString(file));
    return parse(page.replaceAll("http://127.0.0.1:808[01]", url), language);
  }

  private static ManualPage parse(String page, String language) {
    return new ManualPage(
        Pattern.compile("(?s)( *)```" + language + "\n(.*?) *```\n(?: *```text\n(.*?) *```)?")
            .matcher(page.replace("\r\n", "\n"))
            .results()
            .map(match -> new Block(unindented(match, 2), unindented(match, 3)))
            .toList());
  }

  /** A block in a list is indented as far as its fence. */
  private static String unindented(MatchResult match, int group) {
    return Objects.requireNonNullElse(match.group(group), "")
        .replaceAll("(?m)^" + match.group(1), "");
  }

  /** All blocks as one program. */
  public String code() {
    return blocks.stream().map(Block::code).collect(Collectors.joining());
  }

  public String output() {
    return blocks.stream().map(Block::output).collect(Collectors.joining());
  }

  /** The statements of all blocks in a main method. The first empty line ends the imports. */
  public String codeAsJavaClass() {
    String start = "\nclass Recipes { public static void main(String[] args) throws Exception {\n";
    return code().replaceFirst("\n\n", start) + "}}";
  }

  /** The blocks that are whole Java programs. */
  public List<Block> javaPrograms() {
    return blocks.stream().filter(block -> block.code().contains(" void main(")).toList();
  }
}
