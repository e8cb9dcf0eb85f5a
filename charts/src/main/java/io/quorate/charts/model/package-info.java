/** Predicts latency and staleness from the injected delay, and computes residuals. */
@NullMarked
package io.quorate.charts.model;

import org.jspecify.annotations.NullMarked;
