@NullMarked
package io.quorate.events;

import org.jspecify.annotations.NullMarked;
