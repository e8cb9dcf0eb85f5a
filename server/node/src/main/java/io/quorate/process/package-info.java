/**
 * The process around a node: fatal failures, background threads, and what replaces the process when
 * nodes share a JVM.
 */
@NullMarked
package io.quorate.process;

import org.jspecify.annotations.NullMarked;
