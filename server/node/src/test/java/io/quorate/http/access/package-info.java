@NullMarked
package io.quorate.http.access;

import org.jspecify.annotations.NullMarked;
