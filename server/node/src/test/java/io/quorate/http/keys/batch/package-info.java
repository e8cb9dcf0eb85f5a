@NullMarked
package io.quorate.http.keys.batch;

import org.jspecify.annotations.NullMarked;
