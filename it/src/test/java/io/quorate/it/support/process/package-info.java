/** Nodes that run as local processes, with their data directories and wall clocks. */
@NullMarked
package io.quorate.it.support.process;

import org.jspecify.annotations.NullMarked;
