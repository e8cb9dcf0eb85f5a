@NullMarked
package io.quorate.backup.follow;

import org.jspecify.annotations.NullMarked;
