/** The HTTP client of one node, its results, and the credentials of secured test runs. */
@NullMarked
package io.quorate.it.support.client;

import org.jspecify.annotations.NullMarked;
