@NullMarked
package io.quorate.loadgen.sweep.report;

import org.jspecify.annotations.NullMarked;
