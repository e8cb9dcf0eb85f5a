/**
 * Which keys a load reads and writes, with which values, and which of its writes were confirmed.
 */
@NullMarked
package io.quorate.loadgen.engine.workload;

import org.jspecify.annotations.NullMarked;
