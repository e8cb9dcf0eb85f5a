package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.ManualPage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A block marked {@code sh} on a page of the manual. Only a page can supply one. */
public final class ShellBlock {
  static final Path ROOT = Path.of("..");

  private final String page;
  private final ManualPage.Block block;

  private ShellBlock(String page, ManualPage.Block block) {
    this.page = page;
    this.block = block;
  }

  /** The blocks of a page, which is named by its path from the root, in the page's order. */
  public static List<ShellBlock> allOf(String page) {
    return ManualPage.read(ROOT.resolve(page), "sh").blocks().stream()
        .map(block -> new ShellBlock(page, block))
        .toList();
  }

  /** The block that consists of this text, or else the only block that contains it. */
  public static ShellBlock of(String page, String text) {
    List<ShellBlock> containing =
        allOf(page).stream().filter(block -> block.code().contains(text)).distinct().toList();
    List<ShellBlock> equal =
        containing.stream().filter(block -> block.code().strip().equals(text)).toList();
    List<ShellBlock> found = equal.isEmpty() ? containing : equal;
    assertThat(found).as("the blocks of %s with \"%s\"", page, text).hasSize(1);
    return found.get(0);
  }

  public String code() {
    return block.code();
  }

  /** The text block that follows on the page, or an empty string. */
  public String output() {
    return block.output();
  }

  /** The commands that a shell would run one after another. Some take several lines. */
  List<String> commands() {
    List<String> commands = new ArrayList<>();
    StringBuilder pending = new StringBuilder();
    for (String line : code().lines().toList()) {
      pending.append(line).append('\n');
      if (!line.endsWith("\\") && isComplete(pending.toString())) {
        commands.add(pending.toString());
        pending.setLength(0);
      }
    }
    assertThat(pending).as("an incomplete command in %s", this).isEmpty();
    return commands;
  }

  /** Bash reports an open here-document only with a warning, so any output counts. */
  private static boolean isComplete(String command) {
    ProcessBuilder check = new ProcessBuilder("bash", "-n", "-c", command);
    check.environment().put("LC_ALL", "C");
    return Command.run(check.redirectErrorStream(true)).printed().isEmpty();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ShellBlock that && page.equals(that.page) && code().equals(that.code());
  }

  @Override
  public int hashCode() {
    return code().hashCode();
  }

  @Override
  public String toString() {
    return page + ": " + code().strip();
  }
}
