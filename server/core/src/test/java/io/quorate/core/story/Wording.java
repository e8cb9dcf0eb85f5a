package io.quorate.core.story;

import io.quorate.core.Cores;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Formats messages and memberships for a story's output. */
final class Wording {

  private Wording() {}

  static String of(List<Mutation> mutations) {
    return mutations.stream().map(Wording::of).collect(Collectors.joining(", "));
  }

  static String of(Mutation mutation) {
    byte[] value = mutation.value();
    String change =
        value == null
            ? "delete " + mutation.key()
            : mutation.key() + "=" + new String(value, StandardCharsets.UTF_8);
    return mutation.revision() + " " + change;
  }

  static String of(Membership members) {
    JointConfig config = members.config();
    String text = "voters " + names(members, config.incoming());
    if (!config.isSettled()) {
      text += ", outgoing voters " + names(members, config.outgoing());
    }
    if (config.learner() != JointConfig.NO_NODE) {
      text += ", learner " + names(members, 1L << config.learner());
    }
    return text;
  }

  private static String names(Membership members, long nodes) {
    return IntStream.range(0, members.urls().size())
        .filter(node -> JointConfig.contains(nodes, node))
        .mapToObj(node -> members.urls().get(node).substring(Story.SCHEME.length()))
        .collect(Collectors.joining(" "));
  }

  static String of(Heartbeat heartbeat) {
    return heartbeat.leadership().equals(Leadership.NONE)
        ? "pre-vote"
        : "heartbeat of epoch " + heartbeat.leadership().epoch();
  }

  static String of(@Nullable SnapshotChunk chunk) {
    if (chunk == null) {
      return "no snapshot";
    }
    boolean only = chunk.number() == 0 && chunk.last();
    return "snapshot"
        + (chunk.head().isFull() ? "" : " of versions above " + chunk.head().since())
        + (only ? "" : ", chunk " + (chunk.number() + 1) + (chunk.last() ? ", the last" : ""))
        + ": "
        + (chunk.mutations().isEmpty() ? "empty" : of(chunk.mutations()));
  }

  /** Describes the state that a heartbeat reply reports. */
  static String heartbeatReply(Reply reply) {
    Revision applied = new Revision(reply.leadership().epoch(), reply.appliedVersion());
    return of(reply, reply.isUninitialised() ? "has no state" : "applied through " + applied);
  }

  static String acknowledged(Reply reply) {
    VersionRanges versions = Cores.versionsIn(reply);
    List<String> revisions = new ArrayList<>();
    for (int range = 0; range < versions.size(); range++) {
      for (long version = versions.first(range); version <= versions.last(range); version++) {
        revisions.add(new Revision(reply.leadership().epoch(), version).toString());
      }
    }
    return of(reply, "acknowledged " + String.join(", ", revisions));
  }

  static String of(Reply reply, String accepted) {
    return switch (reply.verdict()) {
      case ACCEPTED -> accepted;
      case OTHER_LEADERSHIP -> "refused, has voted in epoch " + reply.votedFor().epoch();
      case BLOCKED_BY_READ_LEASE -> "refused, a leader's lease has not expired";
      default -> "refused, " + reply.verdict().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    };
  }

  /** Describes the mutations that a node skipped because it holds a newer entry of the same key. */
  static List<String> skipped(List<Mutation> write, NodeState state) {
    List<String> skipped = new ArrayList<>();
    for (Mutation mutation : write) {
      Entry held = state.store().newest(mutation.key());
      if (state.has(mutation.revision())
          && held != null
          && held.revision().compareTo(mutation.revision()) > 0) {
        skipped.add("skipped " + mutation.revision() + ", has " + held.revision());
      }
    }
    return skipped;
  }
}
