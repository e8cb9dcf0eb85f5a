package io.quorate.admin;

import io.quorate.access.Accounts;
import io.quorate.access.Role;
import io.quorate.access.Secrets;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.JsonOption;
import io.quorate.command.SavedFile;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.command.TextInput;
import io.quorate.command.credentials.FileText;
import io.quorate.command.credentials.UnusableFileException;
import io.quorate.log.storage.FileFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Generates a token for a client. */
@Command(
    description = {
      "Generates a token for a client, and the AUTH_FILE line that authorizes it.",
      "Without NAME and ROLE, generates only a token, such as one for CLUSTER_TOKEN."
    })
final class TokenCommand implements Subcommand {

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

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public int statusWithoutOutput(boolean brokenPipe) {
    return ExitStatus.FAILED;
  }

  @Override
  public int run(Terminal terminal) throws CommandException, IOException {
    String token = Secrets.newToken();
    if (name == null) {
      json.print(terminal, token, out -> out.writeStringField("token", token));
      return ExitStatus.OK;
    }
    if (role == null) {
      throw CommandException.badUsage("ROLE: got nothing, takes " + roles());
    }
    String account = (name + " " + Secrets.hashed(token) + " " + role + " " + prefix).strip();
    try {
      Accounts.check(account);
      if (file != null) {
        requireValid(file);
        FileText.appendLine(file, account);
        SavedFile.fsync(file);
      }
    } catch (UnusableFileException invalid) {
      throw CommandException.badUsage(String.valueOf(invalid.getMessage()));
    } catch (TextInput.NotTextException binary) {
      throw CommandException.badUsage("--file: " + file + " " + binary.getMessage());
    } catch (IOException failed) {
      throw CommandException.failed("--file: " + FileFailure.describe(failed));
    }
    String labelled =
        "token, for the client only:  " + token + "\nline for AUTH_FILE:          " + account;
    json.print(
        terminal,
        file == null ? labelled : token,
        out -> {
          out.writeStringField("token", token);
          out.writeStringField("line", account);
        });
    return ExitStatus.OK;
  }

  /** Nodes accept no new token from an invalid file. */
  private static void requireValid(Path file) throws UnusableFileException {
    if (Files.isRegularFile(file)) {
      Accounts.checkFile(FileText.read("--file", file));
    }
  }

  private static String roles() {
    return Arrays.stream(Role.values())
        .filter(role -> role != Role.NONE)
        .map(Role::label)
        .collect(Collectors.joining(", "));
  }
}
