/** Rebuilds earlier states from a backup, and from the writes that the nodes still have. */
@NullMarked
package io.quorate.admin.backup.past;

import org.jspecify.annotations.NullMarked;
