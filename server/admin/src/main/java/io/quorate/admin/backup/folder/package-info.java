/** The files of a continuous backup. */
@NullMarked
package io.quorate.backup.folder;

import org.jspecify.annotations.NullMarked;
