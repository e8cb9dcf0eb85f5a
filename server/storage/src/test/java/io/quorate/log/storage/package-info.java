@NullMarked
package io.quorate.log.storage;

import org.jspecify.annotations.NullMarked;
