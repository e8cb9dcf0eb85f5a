package io.quorate.bench.features;

/** The input of one timed run. */
record Size(int keys, int valueBytes) {}
