/** The browser dashboard and its live statistics. */
@NullMarked
package io.quorate.http.page;

import org.jspecify.annotations.NullMarked;
