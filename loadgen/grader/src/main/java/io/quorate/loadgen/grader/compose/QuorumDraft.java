package io.quorate.loadgen.grader.compose;

import io.quorate.command.CommandException;
import io.quorate.loadgen.grader.external.Corrections;
import io.quorate.loadgen.grader.verdict.Guess;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decides where the override file sets the quorum. */
record QuorumDraft(Roles roles, OverrideFile override, TargetText text) {
  private static final String QUORUM =
      "(?!.*(READ|ELECT|VOTE|MAX|USE_|ENABLE)).*QUORUM(_?(SIZE|COUNT|WRITE|W|N))?|W|.*WRITE_CONCERN|(MIN|REQUIRED)_(ACKS|CONFIRMATIONS)|ACKS_REQUIRED";
  private static final String MAYBE_QUORUM = "(?!.*(READ|TIME|_MS)).*(QUORUM|ACKS).*";

  private static final String USUAL = "WRITE_QUORUM";
  private static final String NUMBER = "\\d*";

  /** A value that shows where a Compose file uses a variable. */
  private static final String MARKER = "48271936";

  void add(ComposeProject project, Corrections own) throws CommandException {
    Optional<String> named = own.quorumName().filter(name -> !name.equals(OverrideFile.QUORUM));
    if (named.isPresent() && setNamed(project, new Service.Parameter(named.get(), ""))) {
      text.comment(
          "The quorum is set through " + named.get() + ", as the store's own target file says.");
      return;
    }
    Service leader = roles.leader();
    boolean certain = leader.has(QUORUM, NUMBER);
    String key = certain ? QUORUM : MAYBE_QUORUM;
    List<Service.Parameter> found = leader.findAll(key, NUMBER);
    Service.Parameter first = found.isEmpty() ? new Service.Parameter(USUAL, "") : found.get(0);
    boolean confirmed = TargetDraft.isDraft(own);
    if (confirmed) {
      setNamed(project, first);
    }
    setAll(key);
    if (found.isEmpty()) {
      override.setQuorum(leader, first);
    } else {
      text.comment(
          TargetDraft.OVERRIDE
              + " replaces "
              + found
              + " for each quorum. If that counts the leader, write {w+1}.");
    }
    // Compose may have filled the variable into an argument, where the override cannot reach it.
    boolean inArgument =
        !first.isFlag()
            && leader.words().stream().anyMatch(word -> word.matches("(.*=)?" + first.value()));
    if (!confirmed && (!certain || inArgument)) {
      text.doubt(
          Guess.QUORUM,
          found.isEmpty()
              ? "found no quorum setting. "
                  + TargetDraft.OVERRIDE
                  + " sets "
                  + USUAL
                  + "; the store must read that."
              : "the leader may take its quorum from elsewhere.");
    }
  }

  /**
   * Returns false for a flag that the leader does not have, which may be that of a start script.
   */
  private boolean setNamed(ComposeProject project, Service.Parameter named)
      throws CommandException {
    String key = Pattern.quote(named.key());
    if (named.isFlag()) {
      if (!roles.leader().has(key, NUMBER)) {
        return false;
      }
    } else {
      override.setQuorum(roles.leader(), named);
      for (Service variant : project.servicesWith(named.name(), MARKER)) {
        roles.nodes().stream()
            .filter(node -> node.name().equals(variant.name()))
            .forEach(node -> override.setQuorumAt(MARKER, variant, node));
      }
    }
    setAll(QUORUM + "|" + key);
    return true;
  }

  private void setAll(String key) {
    for (Service node : roles.nodes()) {
      node.findAll(key, NUMBER).forEach(quorum -> override.setQuorum(node, quorum));
    }
  }
}
