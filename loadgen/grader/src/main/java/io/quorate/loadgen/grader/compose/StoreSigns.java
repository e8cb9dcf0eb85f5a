package io.quorate.loadgen.grader.compose;

import io.quorate.command.CommandException;
import io.quorate.loadgen.grader.external.Corrections;
import io.quorate.loadgen.grader.external.SettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Tells a store's Compose files from others, such as those of monitoring, without Compose. */
public record StoreSigns(SourceCheck check) {
  private static final Pattern INCLUDE = Pattern.compile("(?m)^include:");

  /**
   * Whether the files that Compose would use in this directory have a leader and followers. A file
   * that cannot be read counts if it might: a broken store must not be replaced by another one.
   *
   * @param own the student's corrections, which may name the nodes
   */
  public boolean mayBeStore(Path directory, @Nullable Path own) {
    try {
      return roles(directory, own).isPresent();
    } catch (CommandException unreadable) {
      return ComposeProject.mainFile(directory).filter(this::mentionsRoles).isPresent();
    }
  }

  /** Whether this file has a leader and followers, and is more than an override for them. */
  public boolean isCompleteStore(Path file, @Nullable Path own) {
    try {
      return roles(file, own)
          .filter(roles -> roles.nodes().stream().noneMatch(node -> node.image().isEmpty()))
          .isPresent();
    } catch (CommandException unreadable) {
      return false;
    }
  }

  /** The nodes may be in any profile. But an inactive one may also have a second leader. */
  private Optional<Roles> roles(Path given, @Nullable Path own) throws CommandException {
    List<Service> all =
        ComposeProject.preview(given, Map.of("COMPOSE_PROFILES", "*"), check).services;
    return roles(given, all, own).or(() -> roles(given, activeServices(given), own));
  }

  private List<Service> activeServices(Path given) {
    try {
      return ComposeProject.preview(given, Map.of(), check).services;
    } catch (CommandException noneActive) {
      return List.of();
    }
  }

  private static Optional<Roles> roles(Path given, List<Service> services, @Nullable Path own) {
    try {
      Corrections corrections = usable(own);
      return Optional.of(
          Roles.find(
              given,
              services,
              Endpoint.of(corrections.leader().stream().toList(), services),
              Endpoint.of(corrections.followers(), services)));
    } catch (CommandException | IllegalArgumentException noRoles) {
      return Optional.empty();
    }
  }

  /** An error in the corrections is reported once the store is found. */
  private static Corrections usable(@Nullable Path own) throws CommandException {
    try {
      return new Corrections(own);
    } catch (CommandException invalid) {
      return new Corrections(null);
    }
  }

  private boolean mentionsRoles(Path file) {
    try {
      check.checkPath(file);
      String text = SettingsFile.text(file.toString(), file, "Compose file");
      return Roles.areMentionedIn(text) || INCLUDE.matcher(text).find();
    } catch (CommandException | IOException unreadable) {
      return true;
    }
  }
}
