package io.quorate.command;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    description = {
      "Prints a script that completes commands and flags.",
      "In bash, or in zsh after compinit: eval \"$(quorate completion)\""
    })
final class CompletionCommand implements Subcommand {
  /** Picocli's own script would change the options and aliases of the user's zsh. */
  private static final String SCRIPT =
      """
      [ -z "${ZSH_VERSION:-}" ] || { autoload -U +X bashcompinit && bashcompinit; }
      _quorate() {
        local word=${COMP_WORDS[COMP_CWORD]} names=
        case $COMP_CWORD:${COMP_WORDS[1]}:$word in
      CASES  esac
        COMPREPLY=($(compgen -W "$names" -- "$word"))
      }
      complete -o default -F _quorate quorate ./quorate""";

  @Parameters(
      arity = "0..1",
      paramLabel = "SHELL",
      description = "bash or zsh; both get the same script")
  private String shell = "bash";

  @Override
  public int run(Terminal terminal) throws CommandException, IOException {
    if (!List.of("bash", "zsh").contains(shell)) {
      throw CommandException.flag("SHELL", shell, "bash or zsh");
    }
    Map<String, CommandLine> commands = CommandTree.root(terminal.program()).getSubcommands();
    StringBuilder cases = new StringBuilder(branch("1:* | 2:help:*", commands.keySet()));
    commands.forEach(
        (name, line) ->
            cases.append(
                branch(
                    "*:" + name + ":-*",
                    line.getCommandSpec().options().stream()
                        .filter(option -> !option.hidden())
                        .flatMap(option -> Stream.of(option.names()))
                        .sorted()
                        .toList())));
    terminal.println(SCRIPT.replace("CASES", cases));
    return ExitStatus.OK;
  }

  private static String branch(String pattern, Collection<String> names) {
    return "    " + pattern + ") names='" + String.join(" ", names) + "' ;;\n";
  }
}
