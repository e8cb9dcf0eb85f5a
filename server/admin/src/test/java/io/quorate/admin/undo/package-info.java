@NullMarked
package io.quorate.cli.undo;

import org.jspecify.annotations.NullMarked;
