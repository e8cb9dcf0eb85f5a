/** Parses the conditions of a request, and refuses those that would be ignored. */
@NullMarked
package io.quorate.http.keys.condition;

import org.jspecify.annotations.NullMarked;
