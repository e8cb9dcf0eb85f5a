@NullMarked
package io.quorate.peer.link;

import org.jspecify.annotations.NullMarked;
