@NullMarked
package io.quorate.log.legacy;

import org.jspecify.annotations.NullMarked;
