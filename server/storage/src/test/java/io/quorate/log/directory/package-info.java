@NullMarked
package io.quorate.log.directory;

import org.jspecify.annotations.NullMarked;
