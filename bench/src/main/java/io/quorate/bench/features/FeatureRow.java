package io.quorate.bench.features;

import org.jspecify.annotations.Nullable;

/** The fastest turns of one feature through one interface, at both sizes. */
final class FeatureRow {

  /** Ten times the input may take this many times as long, which allows for noise and caches. */
  static final double MAX_GROWTH = 15;

  /** Below this, the scheduler and garbage collections decide the growth. */
  static final double MIN_JUDGED_MILLIS = 20;

  final Feature feature;
  final Interface via;
  final Variant variant;

  private double smallMillis = Double.POSITIVE_INFINITY;
  private double largeMillis = Double.POSITIVE_INFINITY;
  private @Nullable String failure;

  FeatureRow(Feature feature, Interface via, Variant variant) {
    this.feature = feature;
    this.via = via;
    this.variant = variant;
  }

  void add(Size size, double millis) {
    if (size.equals(feature.scale.small)) {
      smallMillis = Math.min(smallMillis, millis);
    } else {
      largeMillis = Math.min(largeMillis, millis);
    }
  }

  void fail(String reason) {
    failure = reason;
  }

  /** Null unless a run has failed. The times then mean nothing. */
  @Nullable String failure() {
    return failure;
  }

  double smallMillis() {
    return smallMillis;
  }

  double largeMillis() {
    return largeMillis;
  }

  double growth() {
    return largeMillis / smallMillis;
  }

  boolean growsFasterThanInput() {
    return failure == null && largeMillis >= MIN_JUDGED_MILLIS && growth() > MAX_GROWTH;
  }
}
