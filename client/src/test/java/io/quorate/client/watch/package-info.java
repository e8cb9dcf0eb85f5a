@NullMarked
package io.quorate.client.watch;

import org.jspecify.annotations.NullMarked;
