/** Where log lines go. Any layer but the core may use it. */
@NullMarked
package io.quorate.logging;

import org.jspecify.annotations.NullMarked;
