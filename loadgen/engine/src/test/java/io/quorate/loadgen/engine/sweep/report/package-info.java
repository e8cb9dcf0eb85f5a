@NullMarked
package io.quorate.loadgen.engine.sweep.report;

import org.jspecify.annotations.NullMarked;
