@NullMarked
package io.quorate.log.segment;

import org.jspecify.annotations.NullMarked;
