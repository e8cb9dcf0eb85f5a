package io.quorate.http.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Credentials;
import io.quorate.http.Loopback;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Clients pipeline random writes through a follower, to a leader that redirects, refuses and loses
 * them, and applies lost ones late. No write may then overwrite a later one that was confirmed.
 */
final class ForwardOrderTest {
  private static final int SEEDS = 100;
  private static final int WRITES = 8;
  private static final int KEYS = 3;

  private static final String DONE =
      "HTTP/1.1 200 OK\r\ncontent-type: a/b\r\nkeep-alive: timeout=50\r\ncontent-length: 0\r\n\r\n";
  private static final String MOVED = DONE.replace("200 OK", "307 Moved");
  private static final String UNMET = DONE.replace("200 OK", "412 Unmet");
  private static final String LAST = Wire.request("GET", "/livez", "", "Connection: close");

  @AutoClose private final Loopback loopback = new Loopback();
  private final TestFollower follower = new TestFollower();
  private final int port =
      loopback.serve(
          Loopback.forwardingServer(HttpOptions.DEFAULT, Credentials.UNSECURED, true), follower);

  private record Write(int number, int key, boolean isIdempotent, boolean needsAll) {

    String request(int seed) {
      String target = "/v1/kv/k" + key + (needsAll ? "?w=all" : "");
      String name = "Write: " + seed + "/" + number;
      return isIdempotent
          ? Wire.request("PUT", target, "v", name, "Idempotency-Key: i" + number)
          : Wire.request("PUT", target, "v", name);
    }
  }

  /** One client's writes, and what the leader does with them. */
  private static final class Model {
    private final SplittableRandom random;
    private final List<Write> writes = new ArrayList<>();

    /** In the order of their first application. The leader deduplicates further copies. */
    private final Set<Write> applied = new LinkedHashSet<>();

    private final List<Write> delayed = new ArrayList<>();

    Model(int seed) {
      this.random = new SplittableRandom(seed);
      for (int number = 0; number < WRITES; number++) {
        writes.add(
            new Write(number, random.nextInt(KEYS), random.nextInt(4) > 0, random.nextInt(4) == 0));
      }
    }

    synchronized String respond(int number) {
      Write write = writes.get(number);
      int choice = random.nextInt(12);
      if (choice == 0) {
        return MOVED;
      }
      if (choice <= 2) {
        delayed.add(write);
        return ScriptedLeader.CLOSE;
      }
      if (choice <= 6 && delayed.contains(write) && !applied.contains(write)) {
        return UNMET;
      }
      applied.add(write);
      return choice == 3 ? ScriptedLeader.CLOSE : DONE;
    }

    /** Applies the delayed writes, and returns the order of all applied ones. */
    synchronized List<Write> finish() {
      applied.addAll(delayed);
      return List.copyOf(applied);
    }
  }

  @Test
  void noWriteOverwritesALaterOneThatWasConfirmed() throws IOException {
    List<Model> models = IntStream.range(0, SEEDS).mapToObj(Model::new).toList();
    List<Socket> clients = new ArrayList<>();
    try (ScriptedLeader leader = new ScriptedLeader(head -> respond(models, head))) {
      follower.node.leaderSearch.setLeader(leader.url());
      List<Integer> statuses = new ArrayList<>();
      for (int first = 0; first < SEEDS; first += 25) {
        for (int seed = first; seed < first + 25; seed++) {
          clients.add(Loopback.connect(port));
          Loopback.send(clients.get(seed), pipeline(seed, models.get(seed)));
        }
        for (int seed = first; seed < first + 25; seed++) {
          List<ReceivedResponse> responses = Loopback.untilClosed(clients.get(seed));
          check(seed, models.get(seed), responses);
          responses.stream().limit(WRITES).forEach(response -> statuses.add(response.status()));
        }
      }
      assertThat(statuses).contains(200, 503);
    } finally {
      for (Socket client : clients) {
        client.close();
      }
    }
  }

  private static String pipeline(int seed, Model model) {
    return model.writes.stream().map(write -> write.request(seed)).collect(Collectors.joining())
        + LAST;
  }

  private static String respond(List<Model> models, String head) {
    String name = head.replaceAll("(?si).*\nWrite: (\\d+/\\d+).*", "$1");
    int slash = name.indexOf('/');
    Model model = models.get(Integer.parseInt(name.substring(0, slash)));
    return model.respond(Integer.parseInt(name.substring(slash + 1)));
  }

  private static void check(int seed, Model model, List<ReceivedResponse> responses) {
    assertThat(responses).as("seed %s", seed).hasSizeGreaterThanOrEqualTo(WRITES);
    List<Write> order = model.finish();
    for (Write write : model.writes) {
      ReceivedResponse response = responses.get(write.number());
      if (response.status() == 200) {
        assertThat(order).as("seed %s", seed).contains(write);
        assertThat(order.subList(order.indexOf(write), order.size()))
            .as("applied after %s in seed %s", write, seed)
            .noneMatch(other -> other.key() == write.key() && other.number() < write.number());
      } else if (response.text().contains("not_applied")) {
        assertThat(order).as("seed %s", seed).doesNotContain(write);
      }
    }
  }
}
