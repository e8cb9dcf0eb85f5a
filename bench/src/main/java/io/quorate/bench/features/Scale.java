package io.quorate.bench.features;

/** Two sizes, of which the second is ten times the first. */
enum Scale {
  ONE_VALUE("100 kB, 1 MB", new Size(1, 100_000), new Size(1, 1_000_000)),
  LARGE_VALUES("20 × 100 kB, 20 × 1 MB", new Size(20, 100_000), new Size(20, 1_000_000)),
  CALLS("5, 50 calls", new Size(5, 100), new Size(50, 100)),
  BATCH("100, 1,000 keys", new Size(100, 100), new Size(1_000, 100)),
  KEYS("5,000, 50,000 keys", new Size(5_000, 100), new Size(50_000, 100));

  final String title;

  @SuppressWarnings("ImmutableEnumChecker") // a record of numbers
  final Size small;

  @SuppressWarnings("ImmutableEnumChecker")
  final Size large;

  Scale(String title, Size small, Size large) {
    this.title = title;
    this.small = small;
    this.large = large;
  }
}
