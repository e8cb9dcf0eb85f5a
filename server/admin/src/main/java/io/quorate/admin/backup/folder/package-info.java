/** The files of a continuous backup. */
@NullMarked
package io.quorate.admin.backup.folder;

import org.jspecify.annotations.NullMarked;
