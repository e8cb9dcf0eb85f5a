/** Background controllers that act through the HTTP API of other nodes. */
@NullMarked
package io.quorate.node.control;

import org.jspecify.annotations.NullMarked;
