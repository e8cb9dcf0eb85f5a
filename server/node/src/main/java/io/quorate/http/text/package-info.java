/** Reading and writing text: queries, percent-encoding, JSON, header fields. */
@NullMarked
package io.quorate.http.text;

import org.jspecify.annotations.NullMarked;
