/** Reads certificates, private keys and tokens, for commands and for nodes. */
@NullMarked
package io.quorate.command.credentials;

import org.jspecify.annotations.NullMarked;
