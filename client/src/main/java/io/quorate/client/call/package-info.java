/** Builds calls, decides where and when they run, and retries them. */
@NullMarked
package io.quorate.client.call;

import org.jspecify.annotations.NullMarked;
