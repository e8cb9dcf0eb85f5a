package io.quorate.node;

import io.quorate.client.http.Threads;
import io.quorate.command.ExitStatus;
import io.quorate.logging.ThreadNodeName;
import io.quorate.memory.MemoryShare;
import io.quorate.node.config.Variable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Runs the nodes of a sweep's cluster in one JVM, which then compiles their code only once. The
 * nodes share nothing else, and reach each other over TCP.
 *
 * <p>Each argument is a variable of a node, as {@code NAME=VALUE}, and {@code NODE_ID} begins the
 * next node. The process exits when its standard input closes, or when a node fails. It stops no
 * node gracefully, so it suits only nodes without a disk.
 */
public final class SharedProcessMain {
  private static final String ID = Variable.NODE_ID.name();

  private SharedProcessMain() {}

  public static void main(String[] arguments) {
    Threads.daemon("stdin", SharedProcessMain::exitAtEndOfInput).start();
    List<Map<String, String>> nodes = parse(arguments);
    MemoryShare.divideAmong(nodes.size());
    for (Map<String, String> variables : nodes) {
      String id = Objects.requireNonNull(variables.get(ID));
      ThreadNodeName.set(id);
      try {
        EmbeddedNode node = EmbeddedNode.start(variables);
        node.whenFailed(failure -> fail(id, failure));
        System.out.println(id + " listening on " + variables.get(Variable.NODE_URL.name()));
      } catch (IllegalArgumentException | IllegalStateException cannotStart) {
        fail(id, cannotStart);
      }
    }
  }

  private static List<Map<String, String>> parse(String[] arguments) {
    List<Map<String, String>> nodes = new ArrayList<>();
    for (String argument : arguments) {
      String[] variable = argument.split("=", 2);
      if (variable[0].equals(ID)) {
        nodes.add(new HashMap<>());
      }
      nodes.get(nodes.size() - 1).put(variable[0], variable[1]);
    }
    return nodes;
  }

  /** The parent process shows the last line of the output as the reason. */
  private static void fail(String id, Throwable failure) {
    System.err.println(id + " has failed: " + failure.getMessage());
    Runtime.getRuntime().halt(ExitStatus.FAILED);
  }

  private static void exitAtEndOfInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException closed) {
      // treated as end of input
    }
    Runtime.getRuntime().halt(ExitStatus.OK);
  }
}
