/** The commands that administer a cluster and its files. */
@NullMarked
package io.quorate.node.command;

import org.jspecify.annotations.NullMarked;
