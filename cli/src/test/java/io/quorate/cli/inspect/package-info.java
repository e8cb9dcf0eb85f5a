@NullMarked
package io.quorate.cli.inspect;

import org.jspecify.annotations.NullMarked;
