@NullMarked
package io.quorate.log.migration;

import org.jspecify.annotations.NullMarked;
