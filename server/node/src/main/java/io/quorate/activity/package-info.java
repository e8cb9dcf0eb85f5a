/** Samples the requests of clients in bounded memory, while somebody reads the results. */
@NullMarked
package io.quorate.activity;

import org.jspecify.annotations.NullMarked;
