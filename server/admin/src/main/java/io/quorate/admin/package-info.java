/** The commands that administer a cluster and its files. */
@NullMarked
package io.quorate.admin;

import org.jspecify.annotations.NullMarked;
