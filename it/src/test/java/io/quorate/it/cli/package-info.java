/** Tests of the launcher and the packaged programs: their commands, help, errors and shutdown. */
@NullMarked
package io.quorate.it.cli;

import org.jspecify.annotations.NullMarked;
