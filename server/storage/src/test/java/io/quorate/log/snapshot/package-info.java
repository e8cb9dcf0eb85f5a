@NullMarked
package io.quorate.log.snapshot;

import org.jspecify.annotations.NullMarked;
