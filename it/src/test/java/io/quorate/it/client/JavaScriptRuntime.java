package io.quorate.it.client;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.TypeScript;
import java.util.ArrayList;
import java.util.List;

/** Where the TypeScript client must run besides the machine's Node. Each comes from conda-forge. */
enum JavaScriptRuntime {
  NODE("nodejs==26.10.0", "node"),
  DENO("deno==2.8.0", "deno run --no-lock --allow-net --allow-env --allow-read"),
  BUN("bun==1.3.11", "bun run --no-install");

  private final String condaPackage;
  private final String commandLine;

  JavaScriptRuntime(String condaPackage, String commandLine) {
    this.condaPackage = condaPackage;
    this.commandLine = commandLine;
  }

  /**
   * Fetches the runtime, and returns the command that runs a script. Skips the test if it cannot.
   */
  List<String> command(String script) {
    assumeTrue(
        Command.succeeds(new ProcessBuilder("micromamba", "--version")),
        "micromamba is not installed");
    String folder = Command.output(TypeScript.command("../.ci/conda", condaPackage)).strip();
    List<String> words = List.of(commandLine.split(" ", -1));
    List<String> command =
        new ArrayList<>(List.of("env", "DENO_NO_UPDATE_CHECK=1", folder + "/" + words.get(0)));
    command.addAll(words.subList(1, words.size()));
    command.add(script);
    return command;
  }
}
