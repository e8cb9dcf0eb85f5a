@NullMarked
package io.quorate.http.exchange;

import org.jspecify.annotations.NullMarked;
