@NullMarked
package io.quorate.command.table;

import org.jspecify.annotations.NullMarked;
