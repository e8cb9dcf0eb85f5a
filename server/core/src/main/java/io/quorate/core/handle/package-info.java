/**
 * What the node may call on the objects of the protocol. The classes that implement these
 * interfaces document the methods.
 */
@NullMarked
package io.quorate.core.handle;

import org.jspecify.annotations.NullMarked;
