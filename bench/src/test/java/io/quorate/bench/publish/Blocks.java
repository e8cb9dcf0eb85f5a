package io.quorate.bench.publish;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.bench.app.Application.Load;
import io.quorate.bench.results.Operands;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.TableText;
import io.quorate.bench.results.WarmUpTime;
import io.quorate.bench.tools.Samples;
import io.quorate.command.table.Table;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The generated Markdown of the performance page and the README, by the name of each block. */
final class Blocks {
  private static final String BACKOFF =
      "`backoff` means pauses after a conflict. Quorate's client also queues the threads that conflict.\n";

  private Blocks() {}

  static Map<String, String> ofPage(PublishedRun run) {
    Map<String, String> blocks = new LinkedHashMap<>();
    blocks.put(
        "chart",
        "![The ratio of each comparison in the tables below, with its spread](../bench/published/ratios.svg)\n");
    for (Section section : Section.values()) {
      blocks.put(section.name().toLowerCase(Locale.ROOT), section(run, section));
    }
    blocks.put("run", conditions(run) + supplement(run));
    blocks.put("warm-up", warmUps(run));
    return blocks;
  }

  private static String section(PublishedRun run, Section section) {
    String table = table(run, section.rows());
    return section == Section.LARGE
        ? "The store has " + largeStoreKeys(run) + " keys.\n\n" + table + "\n" + longestWaits(run)
        : table;
  }

  /** The round with the median ratio can be the one with the shortest waits. */
  private static String longestWaits(PublishedRun run) {
    Operands waits = run.comparison(Row.LARGE_WAIT).operands();
    return "The longest wait of all rounds was "
        + TableText.number(Collections.max(waits.quorate()))
        + " s on Quorate, and "
        + TableText.number(Collections.max(waits.other()))
        + " s on "
        + waits.peer()
        + ".\n";
  }

  static Map<String, String> ofReadme(PublishedRun run) {
    List<Row> rows =
        List.of(
            Row.YCSB_A,
            Row.ZK_YCSB_A,
            Row.ALONE,
            Row.TRANSFER,
            Row.FAILOVER_THREE,
            Row.LARGE_MEMORY);
    return Map.of(
        "headline",
        table(run, rows)
            + "\nAll servers and clients shared "
            + run.machine().cores()
            + " cores. The large store has "
            + largeStoreKeys(run)
            + " keys.\n"
            + PeerVersions.sentence(run)
            + "\n"
            + headlineNotes(run));
  }

  /** What a reader of the README needs to know about the other systems in its table. */
  private static String headlineNotes(PublishedRun run) {
    String transferPeer = run.comparison(Row.TRANSFER).operands().peer();
    boolean backoff = transferPeer.contains(Load.TRANSFER_WITH_BACKOFF.variant());
    return "ZooKeeper's reads can be stale.\n" + (backoff ? BACKOFF : "");
  }

  private static String largeStoreKeys(PublishedRun run) {
    return TableText.number(run.field("large_store_keys").doubleValue());
  }

  private static String table(PublishedRun run, List<Row> rows) {
    if (!run.isComparison(rows.get(0))) {
      return TableText.markdown(
          new Table<>(rows)
              .column("figure", Row::subject)
              .column("measured", row -> measured(row, run.samples(row))));
    }
    return TableText.markdown(
        new Table<>(rows.stream().map(run::comparison).toList())
            .column("figure", Comparison::subject)
            .column("Quorate", row -> operand(row.operands(), row.operands().quorate()))
            .column("other", row -> operand(row.operands(), row.operands().other()))
            .column("compared with", row -> row.operands().peer())
            .column("ratio", row -> TableText.number(row.ratio()) + spread(row.ratios())));
  }

  private static String operand(Operands operands, List<Double> rounds) {
    String unit = operands.unit().endsWith("/s") ? "/s" : " " + operands.unit();
    return TableText.number(rounds.get(operands.medianRound())) + unit;
  }

  private static String measured(Row row, Samples samples) {
    return TableText.number(samples.median()) + " " + row.unit() + spread(samples);
  }

  private static String spread(Samples samples) {
    return samples.values().size() == 1
        ? ", one sample"
        : " (" + TableText.number(samples.min()) + " to " + TableText.number(samples.max()) + ")";
  }

  private static String conditions(PublishedRun run) {
    String tools =
        run.field("tools")
            .propertyStream()
            .map(tool -> tool.getKey() + " " + tool.getValue().asText())
            .collect(Collectors.joining(", "));
    return String.join(
        "\n",
        "- Run: `"
            + run.text("command")
            + "` at commit `"
            + run.text("commit")
            + "`, "
            + run.text("date")
            + ".",
        "- Machine: "
            + run.machine().described()
            + ". An fsync takes "
            + TableText.number(run.field("fsync_millis").doubleValue())
            + " ms.",
        "- Tools: " + tools + ".",
        "- Rounds: "
            + run.text("rounds")
            + ", in turns of "
            + run.text("turn_seconds")
            + " s"
            + applicationRounds(run)
            + ". [bench.json](../bench/published/bench.json) has every round.\n");
  }

  private static String supplement(PublishedRun run) {
    JsonNode second = run.supplement();
    if (second.isMissingNode()) {
      return "";
    }
    String otherTools =
        second
            .path("tools")
            .propertyStream()
            .filter(tool -> !tool.getValue().equals(run.field("tools").path(tool.getKey())))
            .map(tool -> ", with " + tool.getKey() + " " + tool.getValue().asText())
            .collect(Collectors.joining());
    return "- That run skipped some rows for a missing tool. They are from `"
        + second.path("command").asText()
        + "` on the same commit and machine, "
        + second.path("date").asText()
        + otherTools
        + ": [supplement.json](../bench/published/supplement.json).\n";
  }

  private static String applicationRounds(PublishedRun run) {
    int rounds = run.samples(Row.YCSB_A).values().size();
    return rounds > run.field("rounds").asInt()
        ? "; " + rounds + " shorter ones for the workloads of clients"
        : "";
  }

  private static String warmUps(PublishedRun run) {
    Map<String, String> byExperiment = new LinkedHashMap<>();
    for (WarmUpTime time : run.warmUps()) {
      byExperiment.merge(
          time.experiment(),
          time.system() + ": " + time.seconds() + " s",
          (earlier, next) -> earlier + "; " + next);
    }
    return TableText.markdown(
        new Table<>(List.copyOf(byExperiment.entrySet()))
            .column("experiment", Map.Entry::getKey)
            .column("warm-up", Map.Entry::getValue));
  }
}
