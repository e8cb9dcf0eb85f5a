package io.quorate.it.support.util;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The code blocks of a page of the manual in one language, with the output that the page shows. */
public record ManualPage(List<Block> blocks) {

  /** The output is empty unless a text block follows the code. */
  public record Block(String code, String output) {}

  /** Replaces the URLs of the manual's nodes with this one. */
  public static ManualPage read(Path file, String language, String url) {
    String page =
        Unchecked.get(() -> Files.readString(file))
            .replace("\r\n", "\n")
            .replaceAll("http://127.0.0.1:808[01]", url);
    return new ManualPage(
        Pattern.compile("(?s)```" + language + "\n(.*?)```\n(?:```text\n(.*?)```)?")
            .matcher(page)
            .results()
            .map(match -> new Block(match.group(1), Objects.requireNonNullElse(match.group(2), "")))
            .toList());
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
