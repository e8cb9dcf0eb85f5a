@NullMarked
package io.quorate.http.watch;

import org.jspecify.annotations.NullMarked;
