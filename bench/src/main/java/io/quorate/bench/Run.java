package io.quorate.bench;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.quorate.bench.results.Machine;
import io.quorate.bench.results.OperationCost;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Versions;
import io.quorate.bench.results.WarmUpTime;
import java.util.List;
import java.util.Map;

/**
 * One run of the bench, for its reports.
 *
 * @param command as it was typed
 * @param date when it began, ISO 8601
 * @param commit of the measured sources; see {@link Versions#commit}
 * @param rounds how many turns each compared system got
 * @param turnSeconds how long each turn took
 * @param largeStoreKeys how many keys the large store has
 * @param fsyncMillis how long the idle disk takes for an fsync
 * @param tools the version that each tool reports, by its command
 * @param results in the order of the table
 */
record Run(
    String command,
    String date,
    String commit,
    int rounds,
    long turnSeconds,
    long largeStoreKeys,
    double fsyncMillis,
    Machine machine,
    Map<String, String> tools,
    List<WarmUpTime> warmUps,
    List<OperationCost> costs,
    @JsonIgnore List<Result> results) {}
