@NullMarked
package io.quorate.http.text;

import org.jspecify.annotations.NullMarked;
