package io.quorate.bench.tools;

import java.time.Duration;

/**
 * How long everything is measured.
 *
 * @param rounds how many turns each compared system gets
 * @param turn how long each turn takes
 * @param warmup how long a cluster is loaded before the first round: six nodes compile their hot
 *     code
 * @param idle how long each window of an idle cluster takes
 * @param keys how many keys a node is filled with
 */
public record Plan(int rounds, Duration turn, Duration warmup, Duration idle, long keys) {

  public static final int DEFAULT_ROUNDS = 5;
  public static final int QUICK_ROUNDS = 3;

  /**
   * How long each rate of an overload is offered. In a full plan, that is four write timeouts. It
   * is also twice the time in which a limited disk fills a file of the log and prepares the next.
   */
  public Duration overloadStep() {
    return turn.multipliedBy(4);
  }

  /** How many keys the large store has. */
  public long largeStoreKeys() {
    return 3 * keys;
  }

  /**
   * The plan of the workloads of clients, which also discard a first round. Three or four rounds
   * become five shorter ones, which take the same time.
   */
  public Plan forApplications() {
    if (rounds < QUICK_ROUNDS || rounds >= DEFAULT_ROUNDS) {
      return this;
    }
    Duration shorter = turn.multipliedBy(rounds + 1L).dividedBy(DEFAULT_ROUNDS + 1L);
    return new Plan(DEFAULT_ROUNDS, shorter, warmup, idle, keys);
  }

  public static Plan full(int rounds) {
    return new Plan(
        rounds, Duration.ofSeconds(5), Duration.ofSeconds(20), Duration.ofSeconds(30), 1_000_000);
  }

  public static Plan quick(int rounds) {
    return new Plan(
        rounds, Duration.ofSeconds(2), Duration.ofSeconds(12), Duration.ofSeconds(10), 300_000);
  }
}
