package io.quorate.charts.compare;

import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.charts.plot.Caption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The differences between two sweeps other than their figures, as text. */
final class Differences {
  private final List<String> lines = new ArrayList<>();

  private Differences() {}

  static List<String> of(Sweep a, Sweep b) {
    Differences found = new Differences();
    found.settings(a.settings(), b.settings());
    found.machines(a.machine(), b.machine());
    found.results(a, b);
    Caption.warnings(a).forEach(line -> found.lines.add("A: " + line));
    Caption.warnings(b).forEach(line -> found.lines.add("B: " + line));
    return found.lines;
  }

  private void settings(Sweep.Settings a, Sweep.Settings b) {
    differ("mode", Caption.mode(a), Caption.mode(b));
    differ("followers", String.valueOf(a.followers()), String.valueOf(b.followers()));
    differ("injected delay", a.topology().describe(), b.topology().describe());
    if (!haveSimilarRoundTrips(a.topology(), b.topology())) {
      differ("round trips", a.topology().describeRoundTrips(), b.topology().describeRoundTrips());
    }
    differ("zones", a.topology().describeZones(), b.topology().describeZones());
    if (a.fsync() != null && b.fsync() != null) {
      differ("storage", Caption.storage(a), Caption.storage(b));
    }
    differ("mix", Caption.mix(a), Caption.mix(b));
    differ("keys", Caption.keys(a), Caption.keys(b));
    differ("values", Caption.values(a), Caption.values(b));
    differ("length", Caption.length(a), Caption.length(b));
    differ("warm-up", a.warmup(), b.warmup());
    differ("timeout", a.timeoutMs() + " ms", b.timeoutMs() + " ms");
  }

  private static boolean haveSimilarRoundTrips(Topology a, Topology b) {
    List<Double> inA = a.roundTripsMs().stream().sorted().toList();
    List<Double> inB = b.roundTripsMs().stream().sorted().toList();
    return inA.size() == inB.size()
        && IntStream.range(0, inA.size())
            .allMatch(at -> Topology.areSimilar(inA.get(at), inB.get(at)));
  }

  private void machines(Sweep.Machine a, Sweep.Machine b) {
    differ("machine", a.os(), b.os());
    differ("processors", String.valueOf(a.processors()), String.valueOf(b.processors()));
    differ("Java", a.java(), b.java());
    differ("server", a.server(), b.server());
    differ("load generator", a.loadgen(), b.loadgen());
  }

  private void results(Sweep a, Sweep b) {
    List<String> inA = a.resultNames();
    List<String> inB = b.resultNames();
    inA.stream()
        .filter(name -> !inB.contains(name))
        .forEach(name -> lines.add("only in A: " + name));
    inB.stream()
        .filter(name -> !inA.contains(name))
        .forEach(name -> lines.add("only in B: " + name));
    for (Sweep.Result before : a.allResults()) {
      for (Sweep.Result after : b.allResults()) {
        if (before.name().equals(after.name())) {
          differ(before.name(), Caption.load(before), Caption.load(after));
        }
      }
    }
  }

  private void differ(String what, String a, String b) {
    if (!a.equals(b)) {
      lines.add("DIFFERENT " + what + ": A has " + a + "; B has " + b);
    }
  }
}
