package io.quorate.bench.overload;

import java.util.Locale;

/** The resource that limits a cluster, and the writes that it is offered. */
public enum Scenario {
  CPU_SMALL("CPU time, values of 64 bytes", 64, 6_400),
  CPU_LARGE("CPU time, values of 100 kB", 100_000, 1_600),
  UPLINK("leader's uplink of 100 Mbit/s, values of 100 kB", 100_000, 1_600),
  DISKS("disks of 20 MB/s, values of 100 kB", 100_000, 1_600);

  static final long UPLINK_BYTES_PER_SECOND = 12_500_000;
  static final long DISK_BYTES_PER_SECOND = 20_000_000;

  private final String title;
  private final int valueBytes;
  private final int maxClients;

  Scenario(String title, int valueBytes, int maxClients) {
    this.title = title;
    this.valueBytes = valueBytes;
    this.maxClients = maxClients;
  }

  /** The name for {@code --only}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String title() {
    return title;
  }

  int valueBytes() {
    return valueBytes;
  }

  int maxClients() {
    return maxClients;
  }

  boolean isLimitedByCpu() {
    return this == CPU_SMALL || this == CPU_LARGE;
  }
}
