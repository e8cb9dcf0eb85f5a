@NullMarked
package io.quorate.log.record;

import org.jspecify.annotations.NullMarked;
