package io.quorate.bench.latency;

/**
 * One system at one rate.
 *
 * @param rate requests per second
 * @param snapshot whether Quorate's leader completed a snapshot during the turn
 */
record Turn(Subject subject, int rate, boolean snapshot, Outcome outcome) {}
