package io.quorate.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.LoadThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Causes each problem of the page on troubleshooting, and finds it with the page's command. */
public final class TroubleshootingRunbook {
  public static final String PAGE = "docs/operate/troubleshooting.md";

  /** The value of AUDIT_PREFIXES that the page assumes. */
  public static final String AUDITED = "config/";

  private static final Duration PAUSE = Duration.ofMillis(20);

  private final NodeClient leader;
  private final Terminal terminal;

  /** Node 0 must lead. */
  public TroubleshootingRunbook(OperatedCluster cluster) {
    leader = cluster.client(0);
    terminal = cluster.open();
  }

  public void follow() {
    put("config/rate", "5", "");
    findTheBusyKey();

    put("uploads/large", "v".repeat(10_000), "");
    assertThat(runWithColumnsOfThePage("quorate du")).containsPattern("FOLDER\n.* uploads/\n");

    put("nightly-report", "mine", "if_none_match=*&ttl=10m");
    assertThat(terminal.run(ShellBlock.of(PAGE, "quorate holder")))
        .contains("nightly-report is held by", "expires in");

    assertThat(leader.delete("config/rate", "").status()).isEqualTo(200);
    Eventually.asserted(
        () ->
            assertThat(terminal.run(ShellBlock.of(PAGE, "events config/rate")))
                .contains("delete config/rate"));

    assertThat(runWithColumnsOfThePage("--since")).contains("leads in epoch");
  }

  private void findTheBusyKey() {
    try (LoadThreads readers = new LoadThreads()) {
      readers.start(
          () -> {
            while (!readers.isStopping()) {
              leader.get("config/rate", "");
              LockSupport.parkNanos(PAUSE.toNanos());
            }
          });
      Eventually.asserted(
          () ->
              assertThat(runWithColumnsOfThePage("quorate top"))
                  .containsPattern("reads .* config/rate\n"));
      readers.requestStop();
      readers.await(Eventually.LIMIT);
    }
  }

  private String runWithColumnsOfThePage(String text) {
    ShellBlock block = ShellBlock.of(PAGE, text);
    List<String> columns = List.of(block.output().lines().toList().get(0).strip().split(" {2,}"));
    String printed = terminal.run(block);
    assertThat(printed).containsSubsequence(columns);
    return printed;
  }

  private void put(String key, String value, String query) {
    assertThat(leader.put(key, value, query).status()).isEqualTo(200);
  }
}
