/** Runs the shell blocks of the manual as printed, and checks that none is left out. */
@NullMarked
package io.quorate.it.manual;

import org.jspecify.annotations.NullMarked;
