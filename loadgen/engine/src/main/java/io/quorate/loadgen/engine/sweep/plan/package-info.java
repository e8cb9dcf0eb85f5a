/** What a sweep will measure: the settings, the passes, and how long they should take. */
@NullMarked
package io.quorate.loadgen.engine.sweep.plan;

import org.jspecify.annotations.NullMarked;
