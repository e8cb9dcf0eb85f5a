/**
 * Judges lag, progress and disks, and names the reasons for a hand-over. These judgements decide
 * what is worth waiting for. A wrong one costs time or availability, and never data. See
 * docs/internals/degraded.md.
 */
@NullMarked
package io.quorate.core.health;

import org.jspecify.annotations.NullMarked;
