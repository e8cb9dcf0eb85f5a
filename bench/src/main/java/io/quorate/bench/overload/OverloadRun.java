package io.quorate.bench.overload;

import io.quorate.bench.results.Machine;
import java.util.List;

/**
 * The contents of {@code overload.json}.
 *
 * @param command as it was typed
 * @param date when the run began, ISO 8601
 * @param commit of the measured sources
 * @param etcd the version of etcd
 * @param rounds how often each curve was to be measured
 * @param stepSeconds how long each rate was offered
 * @param curves of all rounds, in the order of their measurement
 * @param problems why curves are missing
 */
public record OverloadRun(
    String command,
    String date,
    String commit,
    Machine machine,
    String etcd,
    int rounds,
    long stepSeconds,
    List<LoadCurve> curves,
    List<String> problems) {}
