/** Requests, responses, routing and request counters. */
@NullMarked
package io.quorate.http.exchange;

import org.jspecify.annotations.NullMarked;
