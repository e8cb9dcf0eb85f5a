@NullMarked
package io.quorate.core.election;

import org.jspecify.annotations.NullMarked;
