package io.quorate.bench.features;

import io.quorate.bench.app.ScriptDriver;
import io.quorate.bench.comparison.ComparisonRunner;
import io.quorate.bench.comparison.RowSet;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Certificates;
import io.quorate.bench.tools.Tool;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandException;
import io.quorate.command.credentials.CommandCredentials;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Starts a cluster and the drivers for each variant, and measures the selected features. */
public final class FeatureRows implements RowSet {
  public static final int DEFAULT_ROUNDS = 1;

  private static final int FOLLOWERS = 2;

  /** For each feature: a busy machine must not pass for a cost that grows too fast. */
  private static final int SPARE_TURNS = 3;

  private final Bench bench;
  private final Path root;
  private final Selection selection;

  /** The command of each {@link ScriptedDriver} that has been built. */
  private final Map<Interface, List<String>> programs = new EnumMap<>(Interface.class);

  /**
   * @param root the checkout whose commands and clients are measured
   */
  public FeatureRows(Bench bench, Path root, Selection selection) {
    this.bench = bench;
    this.root = root;
    this.selection = selection;
  }

  @Override
  public Legend legend() {
    return new Legend(
        "features",
        "large",
        "small",
        "Times are in milliseconds. Each is that of the fastest turn.");
  }

  @Override
  public List<Group> groups() {
    return selection.of(Variant.class).stream()
        .map(variant -> new Group(Selection.id(variant), runner -> measure(variant, runner)))
        .toList();
  }

  private void measure(Variant variant, ComparisonRunner runner) throws CommandException {
    buildPrograms(runner);
    if (variant != Variant.TLS) {
      measure(variant, null, runner);
    } else if (isInstalled(Tool.OPENSSL, runner)) {
      measure(variant, Certificates.generate(bench, root.resolve("docker/certificates")), runner);
    }
  }

  private void buildPrograms(ComparisonRunner runner) throws CommandException {
    List<Interface> missing = new ArrayList<>(selection.of(Interface.class));
    missing.removeAll(programs.keySet());
    if (missing.contains(Interface.PYTHON) && isInstalled(Tool.PYTHON, runner)) {
      programs.put(Interface.PYTHON, ScriptDriver.pythonProgram(root, "feature_driver.py"));
    }
    if (missing.contains(Interface.TYPESCRIPT)
        && isInstalled(Tool.NODE, runner)
        && isInstalled(Tool.NPM, runner)) {
      programs.put(
          Interface.TYPESCRIPT, ScriptDriver.typeScriptProgram(bench, root, "feature-driver.js"));
    }
  }

  private static boolean isInstalled(Tool tool, ComparisonRunner runner) {
    boolean installed = tool.find() != null;
    if (!installed) {
      runner.skip(tool.missing());
    }
    return installed;
  }

  private void measure(Variant variant, @Nullable Certificates tls, ComparisonRunner runner)
      throws CommandException {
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
        measureFeatures(new FeatureTimer(bench, fixture, variant, drivers), runner);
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

  private void measureFeatures(FeatureTimer timer, ComparisonRunner runner)
      throws CommandException {
    for (Feature feature : selection.of(Feature.class)) {
      bench.printProgress(Selection.id(feature) + ", " + Selection.id(timer.variant()));
      runner.repetition(SPARE_TURNS).measure(settled -> timer.turn(feature, settled));
    }
  }
}
