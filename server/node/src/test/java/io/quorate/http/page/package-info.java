@NullMarked
package io.quorate.http.page;

import org.jspecify.annotations.NullMarked;
