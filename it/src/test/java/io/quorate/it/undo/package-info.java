/** Tests of the continuous backup, and of the commands that go back to an earlier state. */
@NullMarked
package io.quorate.it.undo;

import org.jspecify.annotations.NullMarked;
