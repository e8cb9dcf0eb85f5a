/** Shows what clients do: the busiest keys and clients, and the holders of locks. */
@NullMarked
package io.quorate.http.activity;

import org.jspecify.annotations.NullMarked;
