@NullMarked
package io.quorate.core.follower;

import org.jspecify.annotations.NullMarked;
