/** Single requests to single nodes, without retries or redirects. */
@NullMarked
package io.quorate.client.http;

import org.jspecify.annotations.NullMarked;
