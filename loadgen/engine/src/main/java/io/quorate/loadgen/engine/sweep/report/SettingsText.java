package io.quorate.loadgen.engine.sweep.report;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Numbers;
import io.quorate.charts.Sweep;
import io.quorate.command.Resources;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.sweep.plan.SweepPlan;
import io.quorate.loadgen.engine.sweep.plan.SweepSettings;
import io.quorate.loadgen.engine.sweep.store.SweepTarget;
import io.quorate.loadgen.engine.workload.Workload;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Converts the settings of a sweep for its files and for the terminal. */
public final class SettingsText {
  private SettingsText() {}

  static Sweep.Settings of(SweepPlan plan, SweepTarget target) {
    SweepSettings requested = plan.settings();
    Quota quota = requested.quota();
    Workload workload = requested.workload();
    boolean counted = quota.isCounted();
    SweepTarget.Description store = target.describe();
    return new Sweep.Settings(
        store.leader().toString(),
        store.topology(),
        store.fsync(),
        requested.mode(),
        requested.connections(),
        requested.rate(),
        requested.arrivals(),
        requested.mix().reads(),
        requested.mix().readFrom(),
        workload.keys().keys(),
        workload.keys().distribution(),
        workload.keys().theta(),
        workload.minValueBytes(),
        workload.maxValueBytes(),
        counted ? (Long) quota.writes() : null,
        counted ? null : (Double) (quota.nanos() / 1e9),
        requested.describeWarmup(),
        requested.rounds(),
        requested.timeout().toMillis(),
        workload.seed());
  }

  /** The machine, and the versions. */
  static Sweep.Machine machine(String server) {
    return new Sweep.Machine(
        System.getProperty("os.name") + " " + System.getProperty("os.arch"),
        System.getProperty("java.vm.name") + " " + Runtime.version(),
        Runtime.getRuntime().availableProcessors(),
        server,
        Resources.version());
  }

  /** The load in two lines. */
  static List<String> load(Sweep.Settings settings, boolean quick) {
    String loop =
        settings.rate() == null
            ? (quick ? "a closed loop of " : "closed loops of 1 and ")
                + settings.connections()
                + " connections"
            : String.format(
                Locale.ROOT,
                "open loop, %s/s, %s arrivals, at most %d connections",
                Numbers.plain(settings.rate()),
                EnumNames.of(Objects.requireNonNull(settings.arrivals())),
                settings.connections());
    String reads =
        settings.reads() == 0
            ? "writes"
            : Numbers.plain(100 * settings.reads())
                + " % reads from "
                + EnumNames.of(settings.readFrom());
    String theta = settings.theta() == null ? "" : " (theta " + settings.theta() + ")";
    String bytes =
        settings.minValueBytes() == settings.maxValueBytes()
            ? settings.minValueBytes() + "-byte values"
            : "values of "
                + settings.minValueBytes()
                + " to "
                + settings.maxValueBytes()
                + " bytes";
    String requests =
        String.format(
            Locale.ROOT,
            "%s, %,d %s keys%s, %s",
            reads,
            settings.keys(),
            EnumNames.of(settings.keyDistribution()),
            theta,
            bytes);
    return List.of(loop, requests);
  }

  /** How much a pass measures. */
  static String length(Sweep.Settings settings) {
    return settings.writes() == null
        ? settings.durationSeconds() + " s"
        : String.format(Locale.ROOT, "%,d writes", settings.writes());
  }
}
