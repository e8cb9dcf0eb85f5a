@NullMarked
package io.quorate.http.keys;

import org.jspecify.annotations.NullMarked;
