@NullMarked
package io.quorate.admin.undo;

import org.jspecify.annotations.NullMarked;
