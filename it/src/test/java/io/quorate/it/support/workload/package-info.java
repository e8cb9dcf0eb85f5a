/** Clients that put a cluster under load and record a history for the consistency checker. */
@NullMarked
package io.quorate.it.support.workload;

import org.jspecify.annotations.NullMarked;
