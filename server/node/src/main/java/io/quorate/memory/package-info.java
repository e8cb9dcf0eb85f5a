/**
 * The owner of a node's memory: how it is divided, and the accounts of what clients take. See
 * docs/internals/memory.md.
 */
@NullMarked
package io.quorate.memory;

import org.jspecify.annotations.NullMarked;
