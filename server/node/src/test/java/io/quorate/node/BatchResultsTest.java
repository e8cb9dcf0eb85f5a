package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.log.offline.Restore;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The results of the largest batches, against real nodes. */
final class BatchResultsTest {

  private final LocalNodes nodes = new LocalNodes().set("SEGMENT_BYTES", "4194304");

  @AfterEach
  void stop() {
    nodes.close();
  }

  private String lead(String... variables) throws Exception {
    String url = nodes.set("ROLE", "leader").start(variables).url();
    await().until(() -> nodes.get(url + "/readyz").statusCode() == 200);
    return url;
  }

  private HttpResponse<String> batch(String url, List<String> items, String... headers)
      throws Exception {
    return nodes.send("POST", url + "/v1/batch", items.toString().replace('\'', '"'), headers);
  }

  @Test
  void sumsSurviveARestartAndABackup(@TempDir Path directory) throws Exception {
    Path data = directory.resolve("data");
    Path restored = directory.resolve("restored");
    Path backup = directory.resolve("backup");
    List<String> adds =
        IntStream.range(0, 1_000)
            .mapToObj(i -> "{'op':'add','key':'n" + i + "','amount':" + -i + "}")
            .toList();
    nodes.set("LEASE_MS", "100");
    String url = lead("DATA_DIR", data.toString());
    String first = batch(url, adds, "Idempotency-Key", "once").body();
    assertThat(first).endsWith("\"sum\":-999,\"value\":\"-999\"}]}");
    assertThat(batch(url, adds).body()).contains("\"sum\":-1998");
    try (InputStream snapshot = URI.create(url + "/v1/snapshot").toURL().openStream()) {
      Files.copy(snapshot, backup);
    }
    Restore.run(backup, restored, 1);

    for (Path next : List.of(data, restored)) {
      nodes.stop(0);
      assertThat(batch(lead("DATA_DIR", next.toString()), adds, "Idempotency-Key", "once").body())
          .isEqualTo(first);
    }
  }

  @Test
  void followerForwardsValuesUpToTheLimit() throws Exception {
    String follower = nodes.start("ROLE", "follower").url();
    lead("FOLLOWER_URLS", follower);
    await().until(() -> nodes.get(follower + "/readyz").statusCode() == 200);
    String value = "v".repeat(1 << 20);
    assertThat(nodes.send("PUT", follower + "/v1/kv/k", value).statusCode()).isEqualTo(200);
    String result = "{\"key\":\"k\",\"value\":\"V\",\"revision\":\"1.1\"}";

    for (String first : List.of("{'op':'get','key':'a'}", "{'op':'delete','key':'a'}")) {
      List<String> items = new ArrayList<>(List.of(first));
      items.addAll(Collections.nCopies(4, "{'op':'get','key':'k'}"));
      assertThat(batch(follower, items).body().replace(value, "V"))
          .endsWith("\"results\":[{\"key\":\"a\"}" + ("," + result).repeat(4) + "]}");
      items.add(items.get(1));
      assertThat(batch(follower, items).statusCode()).isEqualTo(413);
    }
  }
}
