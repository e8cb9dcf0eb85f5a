package io.quorate.peer.link;

/**
 * From the moment a batch of appends was handed to the socket to its response, without the injected
 * delay; microseconds, all 0 while the count is 0.
 *
 * @param count batches that got a response
 */
public record RoundTrip(
    long count, double p50Micros, double p90Micros, double p99Micros, double maxMicros) {}
