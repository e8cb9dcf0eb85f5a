@NullMarked
package io.quorate.admin.diff;

import org.jspecify.annotations.NullMarked;
