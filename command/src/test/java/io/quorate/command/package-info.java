@NullMarked
package io.quorate.command;

import org.jspecify.annotations.NullMarked;
