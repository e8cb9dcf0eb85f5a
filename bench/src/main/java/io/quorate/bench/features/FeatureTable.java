package io.quorate.bench.features;

import io.quorate.bench.app.ScriptDriver;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Certificates;
import io.quorate.bench.tools.Tool;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandException;
import io.quorate.command.credentials.CommandCredentials;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Starts a cluster and the drivers for each variant, and measures the selected features. */
public final class FeatureTable {
  public static final int DEFAULT_ROUNDS = 1;

  private static final int FOLLOWERS = 2;

  private final Bench bench;
  private final Path root;
  private final Selection selection;
  private final List<FeatureRow> rows = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();

  /** The command of each {@link ScriptedDriver}. */
  private final Map<Interface, List<String>> programs = new EnumMap<>(Interface.class);

  /**
   * @param root the checkout whose commands and clients are measured
   */
  public FeatureTable(Bench bench, Path root, Selection selection) {
    this.bench = bench;
    this.root = root;
    this.selection = selection;
  }

  public FeatureReport measure() throws CommandException {
    List<Interface> interfaces = selection.of(Interface.class);
    if (interfaces.contains(Interface.PYTHON) && isInstalled(Tool.PYTHON)) {
      programs.put(Interface.PYTHON, ScriptDriver.pythonProgram(root, "feature_driver.py"));
    }
    if (interfaces.contains(Interface.TYPESCRIPT)
        && isInstalled(Tool.NODE)
        && isInstalled(Tool.NPM)) {
      programs.put(
          Interface.TYPESCRIPT, ScriptDriver.typeScriptProgram(bench, root, "feature-driver.js"));
    }
    for (Variant variant : selection.of(Variant.class)) {
      if (isStopped()) {
        break;
      }
      if (variant != Variant.TLS) {
        measure(variant, null);
      } else if (isInstalled(Tool.OPENSSL)) {
        measure(variant, Certificates.generate(bench, root.resolve("docker/certificates")));
      }
    }
    if (isStopped()) {
      skipped.add("the remaining rows: " + StopSignal.STOPPED);
    }
    if (rows.isEmpty() && skipped.isEmpty()) {
      throw CommandException.badUsage(
          "--only: these interfaces have none of these features; name another interface");
    }
    return new FeatureReport(rows, skipped);
  }

  private boolean isStopped() {
    return bench.context().stop().isRequested();
  }

  private boolean isInstalled(Tool tool) {
    boolean installed = tool.find() != null;
    if (!installed) {
      skipped.add(tool.missing());
    }
    return installed;
  }

  private void measure(Variant variant, @Nullable Certificates tls) throws CommandException {
    CommandCredentials credentials = tls == null ? CommandCredentials.NONE : tls.trust();
    Map<String, String> variables = tls == null ? Map.of() : tls.nodeVariables();
    try (HttpClient http = new HttpClient(credentials);
        ScratchDirectory data = bench.dataDirectory();
        ScratchDirectory files = bench.dataDirectory();
        LocalCluster cluster =
            bench.withClient(http).clusterOnDisk(FOLLOWERS, data.path(), variables);
        QuorateClient client =
            QuorateClient.builder(cluster.leader().toString())
                .credentials(credentials.forClient())
                .build()) {
      Endpoint endpoint = new Endpoint(cluster.leader(), tls == null ? null : tls.authority());
      Fixture fixture = new Fixture(client, variant);
      Map<Interface, Driver> drivers = new EnumMap<>(Interface.class);
      try {
        for (Interface via : selection.of(Interface.class)) {
          Driver driver =
              switch (via) {
                case HTTP -> new HttpDriver(bench.withClient(http), endpoint.url());
                case CLI -> new CommandDriver(bench, root, endpoint, fixture, files.path());
                case JAVA -> new JavaDriver(client);
                case PYTHON, TYPESCRIPT -> startScript(via, endpoint);
              };
          if (driver != null) {
            drivers.put(via, driver);
          }
        }
        measureFeatures(new FeatureTimer(bench, fixture, variant, drivers));
      } finally {
        drivers.values().forEach(Driver::close);
      }
    }
  }

  /** Returns null if the language's tools are missing. */
  private @Nullable Driver startScript(Interface language, Endpoint endpoint)
      throws CommandException {
    List<String> program = programs.get(language);
    return program == null
        ? null
        : new ScriptedDriver(bench, Selection.id(language), program, endpoint);
  }

  private void measureFeatures(FeatureTimer timer) {
    for (Feature feature : selection.of(Feature.class)) {
      bench.printProgress(Selection.id(feature) + ", " + Selection.id(timer.variant()));
      List<FeatureRow> measured = timer.measure(feature);
      if (isStopped()) {
        return;
      }
      rows.addAll(measured);
    }
  }
}
