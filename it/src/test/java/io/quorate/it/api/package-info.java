/**
 * Tests of the HTTP API, its security, its OpenAPI description, the web page and the client
 * examples.
 */
@NullMarked
package io.quorate.it.api;

import org.jspecify.annotations.NullMarked;
