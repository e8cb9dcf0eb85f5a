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
 * @param stepSeconds how long each rate was offered
 * @param problems why curves are missing
 */
public record OverloadRun(
    String command,
    String date,
    String commit,
    Machine machine,
    String etcd,
    long stepSeconds,
    List<LoadCurve> curves,
    List<String> problems) {}
