package io.quorate.loadgen;

import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.FileProblem;
import io.quorate.command.SavedFile;
import io.quorate.command.Terminal;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.grader.compose.ComposeProgram;
import io.quorate.loadgen.grader.compose.ComposeProject;
import io.quorate.loadgen.grader.compose.SourceCheck;
import io.quorate.loadgen.grader.compose.TargetDraft;
import io.quorate.loadgen.grader.external.CommandTemplate;
import io.quorate.loadgen.grader.external.Corrections;
import io.quorate.loadgen.grader.external.RouteFinder;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the target file for a store that runs with Docker Compose. */
@Command(
    description = {
      "Writes the file for sweep --target from your store's Compose file.",
      "Writes "
          + TargetDraft.TARGET
          + ", and "
          + TargetDraft.OVERRIDE
          + ", which sets the quorum, raises a short delay and publishes missing ports on 127.0.0.1. Your own files stay as they are."
          + " If the store is running, its routes are found by writing a test key.",
      "Exit status: 0; 1 if the files cannot be written; 2 if the Compose file cannot be used.",
      ""
    })
final class TargetCommand extends LoadCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "COMPOSE-FILE",
      description = "the file, or its directory (default: the current directory)")
  private Path given = Path.of(".");

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "where the two files go (default: beside the Compose file)")
  private @Nullable Path out;

  @Option(names = "--force", description = "replace the two files if they exist")
  private boolean force;

  @Override
  protected int call(Terminal terminal) throws CommandException {
    if (!Files.exists(given)) {
      throw CommandException.badUsage(
          given + ": no such file or folder; name the store's folder or its Compose file");
    }
    Map<String, String> variables = terminal.variables();
    ComposeProgram compose = ComposeProgram.installed(variables);
    if (compose == null) {
      throw CommandException.badUsage(
          "found no Docker Compose; install it, or write the target file by hand (see docs/learn/target.md)");
    }
    var project = ComposeProject.read(given, compose, variables, SourceCheck.NONE);
    Path directory =
        out != null
            ? out
            : Objects.requireNonNullElse(project.files.get(0).getParent(), Path.of("."));
    Path target = directory.resolve(TargetDraft.TARGET).normalize();
    Path override = directory.resolve(TargetDraft.OVERRIDE).normalize();
    for (Path file : List.of(target, override)) {
      if (!force && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        throw CommandException.badUsage(file + ": exists; add --force to replace it");
      }
    }
    try (HttpClient client = new HttpClient()) {
      String previous =
          Files.isRegularFile(override)
              ? Files.readString(override, StandardCharsets.ISO_8859_1)
              : "";
      TargetDraft draft = TargetDraft.inPlace(project, directory, previous);
      RouteFinder finder = new RouteFinder(client, context().stop(), new Corrections(null));
      finder.awaitStart(draft.urls());
      boolean running = finder.responds(draft.urls().get(0));
      draft.complete(running ? finder : null);
      if (context().stop().isRequested()) {
        throw CommandException.failed(StopSignal.STOPPED);
      }
      SavedFile.write(override, draft.overrideText());
      SavedFile.write(target, draft.targetText());
      PrintStream stdout = context().out();
      draft.comments().forEach(stdout::println);
      stdout.println("\nWrote " + target + " and " + override + ".");
      if (!running) {
        stdout.println(
            "To have the routes found, start the store, and repeat this command with --force:");
        stdout.println(
            "  (cd "
                + CommandTemplate.forShell(List.of(directory.toString()))
                + " && "
                + CommandTemplate.forShell(draft.up())
                + ")");
      }
      boolean marked =
          draft.comments().stream().anyMatch(line -> line.startsWith(TargetDraft.CHECK));
      stdout.println(marked ? "Review the lines marked CHECK, and then run:" : "Now run:");
      stdout.println(
          "  "
              + terminal.program()
              + " sweep --lab --target "
              + CommandTemplate.forShell(List.of(target.toString())));
      return ExitStatus.OK;
    } catch (IOException failed) {
      throw CommandException.failed(
          "cannot write "
              + directory
              + ": "
              + FileProblem.describe(failed)
              + "; name another directory with --out");
    }
  }
}
