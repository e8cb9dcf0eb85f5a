@NullMarked
package io.quorate.http.request;

import org.jspecify.annotations.NullMarked;
