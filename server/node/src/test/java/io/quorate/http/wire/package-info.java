@NullMarked
package io.quorate.http.wire;

import org.jspecify.annotations.NullMarked;
