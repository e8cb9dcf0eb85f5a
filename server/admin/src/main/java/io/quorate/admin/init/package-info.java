/** The command {@code init}, which writes the settings and credentials of a secured cluster. */
@NullMarked
package io.quorate.admin.init;

import org.jspecify.annotations.NullMarked;
