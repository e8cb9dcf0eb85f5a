/** The Prometheus endpoint. */
@NullMarked
package io.quorate.http.metrics;

import org.jspecify.annotations.NullMarked;
