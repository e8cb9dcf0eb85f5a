/** Runs a program and its descendants for no longer than a lease lasts. */
@NullMarked
package io.quorate.cli.job;

import org.jspecify.annotations.NullMarked;
