/** Lists and counts keys, page by page. */
@NullMarked
package io.quorate.http.keys.list;

import org.jspecify.annotations.NullMarked;
