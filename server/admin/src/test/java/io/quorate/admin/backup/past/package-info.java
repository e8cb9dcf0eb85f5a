@NullMarked
package io.quorate.admin.backup.past;

import org.jspecify.annotations.NullMarked;
