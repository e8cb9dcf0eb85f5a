package io.quorate.bench.publish;

import io.quorate.bench.overload.OverloadPicture;
import io.quorate.bench.overload.OverloadReport;
import io.quorate.bench.overload.OverloadRun;
import io.quorate.bench.results.Versions;
import io.quorate.bench.tools.Plan;
import java.nio.charset.StandardCharsets;

/**
 * An {@code overload.json} that may be published: every curve, in enough rounds of full steps, on
 * one commit.
 */
record PublishedOverload(OverloadRun run) {
  static final String BLOCK = "overload";

  PublishedOverload {
    require(Versions.isCleanCommit(run.commit()), "its commit is '" + run.commit() + "'");
    require(run.rounds() >= PublishedRun.MIN_ROUNDS, "it has too few rounds");
    require(OverloadReport.isComplete(run), "a curve is missing");
    require(run.stepSeconds() >= Plan.full(1).overloadStep().toSeconds(), "it used --quick");
  }

  private static void require(boolean condition, String reason) {
    if (!condition) {
      throw new IllegalArgumentException("overload.json cannot be published: " + reason);
    }
  }

  String block() {
    return "![Served against offered load, for each limit](../bench/published/overload.svg)\n\n"
        + OverloadReport.markdown(run)
        + "- [overload.json](../bench/published/overload.json) also has the failed attempts.\n";
  }

  String chart() {
    return new String(OverloadPicture.of(run).svg(), StandardCharsets.UTF_8);
  }
}
