@NullMarked
package io.quorate.core.feed;

import org.jspecify.annotations.NullMarked;
