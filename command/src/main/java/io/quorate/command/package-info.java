/** The command tree: finds a command, parses its arguments, runs it and reports failures. */
@NullMarked
package io.quorate.command;

import org.jspecify.annotations.NullMarked;
