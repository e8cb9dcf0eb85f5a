package io.quorate.bench;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.quorate.bench.results.Machine;
import io.quorate.bench.results.Result;
import java.util.List;
import java.util.Map;

/**
 * One run of the bench, for its reports.
 *
 * @param command as it was typed
 * @param date when it began, ISO 8601
 * @param rounds how many turns each compared system got
 * @param turnSeconds how long each turn took
 * @param tools the version that each tool reports, by its command
 * @param results in the order of the table
 */
record Run(
    String command,
    String date,
    int rounds,
    long turnSeconds,
    Machine machine,
    Map<String, String> tools,
    @JsonIgnore List<Result> results) {}
