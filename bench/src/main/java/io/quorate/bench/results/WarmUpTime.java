package io.quorate.bench.results;

/** How long a system was loaded before the first round of an experiment. */
public record WarmUpTime(String experiment, String system, long seconds) {}
