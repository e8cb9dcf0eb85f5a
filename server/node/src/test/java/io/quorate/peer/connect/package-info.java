@NullMarked
package io.quorate.peer.connect;

import org.jspecify.annotations.NullMarked;
