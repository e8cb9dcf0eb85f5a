package io.quorate.node;

import io.quorate.access.Accounts;
import io.quorate.access.FileText;
import io.quorate.access.Role;
import io.quorate.access.Secrets;
import io.quorate.access.UnusableFileException;
import io.quorate.log.storage.SavedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Generates a token for a client. */
@Command(
    name = "token",
    mixinStandardHelpOptions = true,
    description = {
      "Generates a token for a client, and the AUTH_FILE line that authorizes it.",
      "Without NAME and ROLE, generates only a token, such as one for CLUSTER_TOKEN."
    })
final class TokenCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "the account name")
  private @Nullable String name;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "ROLE",
      description = "metrics, read, write or admin")
  private @Nullable String role;

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "PREFIX",
      description = "restrict the token to this key prefix, percent-encoded")
  private String prefix = "";

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "append the line to this file, and print only the token")
  private @Nullable Path file;

  @Override
  public Integer call() {
    CommandLine line = spec.commandLine();
    String token = Secrets.newToken();
    if (name == null) {
      line.getOut().println(token);
      return 0;
    }
    if (role == null) {
      line.getErr().println("ROLE: got nothing, takes " + roles());
      return NodeLauncher.EXIT_BAD_INPUT;
    }
    String account = (name + " " + Secrets.hashed(token) + " " + role + " " + prefix).strip();
    try {
      Accounts.check(account);
      if (file == null) {
        line.getOut().println("token, for the client only:  " + token);
        line.getOut().println("line for AUTH_FILE:          " + account);
      } else {
        FileText.appendLine(file, account);
        SavedFile.fsync(file);
        line.getOut().println(token);
      }
      return 0;
    } catch (UnusableFileException invalid) {
      line.getErr().println(invalid.getMessage());
      return NodeLauncher.EXIT_BAD_INPUT;
    } catch (IOException failed) {
      line.getErr().println("--file: " + FileFailure.describe(failed));
      return NodeLauncher.EXIT_FAILED;
    }
  }

  private static String roles() {
    return Arrays.stream(Role.values())
        .filter(role -> role != Role.NONE)
        .map(Role::label)
        .collect(Collectors.joining(", "));
  }
}
