package io.quorate.core.story;

import io.quorate.core.data.Heartbeat;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Reply;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.data.Revision;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says in a few words what messages say. */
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

  static String of(Heartbeat heartbeat) {
    return heartbeat.leadership().equals(Leadership.NONE)
        ? "asks how it stands"
        : "heartbeat of epoch " + heartbeat.leadership().epoch();
  }

  static String of(@Nullable SnapshotChunk chunk) {
    if (chunk == null) {
      return "sends nothing";
    }
    boolean only = chunk.number() == 0 && chunk.last();
    return "snapshot"
        + (chunk.head().isFull() ? "" : " of all above " + chunk.head().since())
        + (only ? "" : ", part " + (chunk.number() + 1) + (chunk.last() ? ", the last" : ""))
        + ": "
        + (chunk.mutations().isEmpty() ? "nothing" : of(chunk.mutations()));
  }

  /** How the node stands that sends the reply. */
  static String standing(Reply reply) {
    Revision applied = new Revision(reply.leadership().epoch(), reply.appliedVersion());
    return of(reply, reply.isUninitialised() ? "has nothing" : "has all through " + applied);
  }

  static String acknowledged(Reply reply) {
    VersionRanges versions = reply.acknowledged();
    List<String> tokens = new ArrayList<>();
    for (int range = 0; range < versions.size(); range++) {
      for (long version = versions.first(range); version <= versions.last(range); version++) {
        tokens.add(new Revision(reply.leadership().epoch(), version).toString());
      }
    }
    return of(reply, "acknowledged " + String.join(", ", tokens));
  }

  static String of(Reply reply, String accepted) {
    return switch (reply.verdict()) {
      case ACCEPTED -> accepted;
      case OTHER_LEADERSHIP -> "refused, has granted epoch " + reply.votedFor().epoch();
      case LEASED -> "refused, a leader still counts on it";
      default -> "refused, " + reply.verdict().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    };
  }

  /** Which of these a node did not apply, because it holds something newer of the same key. */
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
