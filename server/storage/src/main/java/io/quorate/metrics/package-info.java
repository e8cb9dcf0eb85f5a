/** Histograms that any layer but the core may record or report. Depends on no other layer. */
@NullMarked
package io.quorate.metrics;

import org.jspecify.annotations.NullMarked;
