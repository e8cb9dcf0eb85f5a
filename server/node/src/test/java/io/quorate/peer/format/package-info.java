@NullMarked
package io.quorate.peer.format;

import org.jspecify.annotations.NullMarked;
