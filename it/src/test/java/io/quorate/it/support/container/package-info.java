/** Nodes that run in containers of the shipped image, with their engine, networks and volumes. */
@NullMarked
package io.quorate.it.support.container;

import org.jspecify.annotations.NullMarked;
