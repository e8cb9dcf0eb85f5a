/** The command {@code init}, which writes the settings and credentials of a secured cluster. */
@NullMarked
package io.quorate.node.init;

import org.jspecify.annotations.NullMarked;
