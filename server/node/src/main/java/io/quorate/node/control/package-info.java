/** Background controllers, which watch other nodes or the data directory. */
@NullMarked
package io.quorate.node.control;

import org.jspecify.annotations.NullMarked;
