@NullMarked
package io.quorate.log.recovery;

import org.jspecify.annotations.NullMarked;
