@NullMarked
package io.quorate.backup.past;

import org.jspecify.annotations.NullMarked;
