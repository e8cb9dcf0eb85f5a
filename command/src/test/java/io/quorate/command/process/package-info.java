@NullMarked
package io.quorate.command.process;

import org.jspecify.annotations.NullMarked;
