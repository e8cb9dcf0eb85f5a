@NullMarked
package io.quorate.loadgen.client;

import org.jspecify.annotations.NullMarked;
