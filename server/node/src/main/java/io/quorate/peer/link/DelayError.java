package io.quorate.peer.link;

/**
 * From the moment a mutation was due to the moment its bytes were handed to the socket;
 * microseconds.
 */
public record DelayError(long count, double p50Micros, double p99Micros, double maxMicros) {}
