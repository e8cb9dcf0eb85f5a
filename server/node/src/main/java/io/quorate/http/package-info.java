/** A node's HTTP server: the pipeline and the routes of each role. */
@NullMarked
package io.quorate.http;

import org.jspecify.annotations.NullMarked;
