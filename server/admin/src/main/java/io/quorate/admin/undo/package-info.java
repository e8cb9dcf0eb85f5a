/** The commands that show earlier values, and put them back. */
@NullMarked
package io.quorate.admin.undo;

import org.jspecify.annotations.NullMarked;
