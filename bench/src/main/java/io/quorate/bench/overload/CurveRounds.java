package io.quorate.bench.overload;

import io.quorate.bench.tools.Samples;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * What one system served in one scenario, in all rounds.
 *
 * @param curves one for each round, at least one
 */
record CurveRounds(List<LoadCurve> curves) {

  /** Groups the curves of a run by scenario and system, in the order of their first round. */
  static List<CurveRounds> of(OverloadRun run) {
    Map<List<String>, List<LoadCurve>> groups = new LinkedHashMap<>();
    for (LoadCurve curve : run.curves()) {
      List<String> name = List.of(curve.scenario(), curve.system());
      groups.computeIfAbsent(name, first -> new ArrayList<>()).add(curve);
    }
    return groups.values().stream().map(CurveRounds::new).toList();
  }

  String scenario() {
    return curves.get(0).scenario();
  }

  String system() {
    return curves.get(0).system();
  }

  /** The rates at the step with this index in {@link Overload#FACTORS}. */
  Samples served(int step) {
    return samples(curve -> curve.steps().get(step).served());
  }

  Samples samples(ToDoubleFunction<LoadCurve> figure) {
    return new Samples(curves.stream().map(figure::applyAsDouble).toList());
  }

  long count(Predicate<LoadCurve> condition) {
    return curves.stream().filter(condition).count();
  }
}
