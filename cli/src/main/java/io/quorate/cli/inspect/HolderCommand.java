package io.quorate.cli.inspect;

import io.quorate.client.call.ErrorCodes;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Formats;
import io.quorate.command.Terminal;
import io.quorate.command.table.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    description =
        "Prints who renews a lock or a lease, and who waits for it, in order. The status is 3 if the key does not exist.")
final class HolderCommand extends InspectCommand {
  @Parameters(
      paramLabel = "KEY",
      description = "a lock, a lease, or a key that is attached to a lease")
  private String key = "";

  @Override
  void report(ReportClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    Response response = client.get(Request.get("/v1/holders").withParameter("key", key), "held");
    JsonObject lock = response.json();
    boolean held = lock.requireBoolean("held");
    List<String> lines = new ArrayList<>();
    if (held) {
      lines.add(Formats.visible(key) + " " + holder(lock));
      lines.add(details(lock));
    }
    lines.addAll(waiters(lock));
    print(terminal, lines, response);
    if (!lock.requireBoolean("confirmed")) {
      terminal.err().println("warning: the key's latest write is not confirmed, and may be lost");
    }
    if (isNewLeader(lock)) {
      terminal.err().println("note: the leader is new, so some waiters may not have returned yet");
    }
    if (!held) {
      throw new CommandException(
          ExitStatus.NOT_FOUND,
          "nobody holds " + Formats.visible(key) + ": there is no such key",
          ErrorCodes.NO_SUCH_KEY);
    }
    Omissions.ofClients(lock).forEach(terminal.err()::println);
  }

  private static boolean isNewLeader(JsonObject lock) {
    return lock.getBoolean("new_leader", false);
  }

  private static String holder(JsonObject lock) {
    if (!lock.has("expires_in_ms")) {
      return "has no time to live, so nobody renews it";
    }
    JsonObject holder = lock.getObject("holder");
    if (holder == null) {
      return "is held; the leader learns by whom at the next renewal";
    }
    return "is held by " + (holder.has("client") ? Cells.client(holder) : "another client");
  }

  private static String details(JsonObject lock) {
    List<String> parts = new ArrayList<>();
    parts.add("revision " + Cells.text(lock, "revision"));
    if (lock.has("lease")) {
      parts.add("attached to the lease " + Cells.text(lock, "lease"));
    }
    JsonObject holder = lock.getObject("holder");
    if (holder != null) {
      parts.add("renewed " + Cells.duration(holder.requireLong("renewed_ms_ago")) + " ago");
    }
    if (lock.has("expires_in_ms")) {
      parts.add("expires in " + Cells.duration(lock.requireLong("expires_in_ms")));
    }
    long attached = lock.requireLong("attached_keys");
    if (attached > 0) {
      parts.add(Cells.count(attached, "attached key"));
    }
    parts.add(
        Cells.count(lock.requireLong("waiting"), "waiter") + (isNewLeader(lock) ? " so far" : ""));
    return String.join(", ", parts);
  }

  private static List<String> waiters(JsonObject lock) {
    List<JsonObject> waiters = lock.requireObjects("waiters");
    Table<Integer> table =
        new Table<>(IntStream.range(0, waiters.size()).boxed().toList())
            .column("POSITION", index -> Integer.toString(index + 1))
            .column(
                "WAITING", index -> Cells.duration(waiters.get(index).requireLong("waiting_ms")))
            .column("CLIENT", Table.LEFT, index -> Cells.client(waiters.get(index)));
    List<String> lines = new ArrayList<>(Cells.section(table));
    long unlisted = lock.requireLong("waiting") - waiters.size();
    if (unlisted > 0) {
      lines.add("and " + unlisted + " more");
    }
    return lines;
  }
}
