@NullMarked
package io.quorate.core.leader;

import org.jspecify.annotations.NullMarked;
