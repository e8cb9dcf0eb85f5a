/** Scripted scenarios with a few nodes, written as text files and replayed deterministically. */
@NullMarked
package io.quorate.core.story;

import org.jspecify.annotations.NullMarked;
