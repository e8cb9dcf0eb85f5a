@NullMarked
package io.quorate.http.events;

import org.jspecify.annotations.NullMarked;
