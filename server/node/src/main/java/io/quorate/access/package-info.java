/**
 * Authentication and authorization: certificates, keys and tokens, loaded from files and reloaded
 * when those change.
 */
@NullMarked
package io.quorate.access;

import org.jspecify.annotations.NullMarked;
