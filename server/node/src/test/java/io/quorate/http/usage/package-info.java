@NullMarked
package io.quorate.http.usage;

import org.jspecify.annotations.NullMarked;
