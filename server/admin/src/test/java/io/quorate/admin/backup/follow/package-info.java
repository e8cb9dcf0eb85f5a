@NullMarked
package io.quorate.admin.backup.follow;

import org.jspecify.annotations.NullMarked;
