@NullMarked
package io.quorate.loadgen.engine.client;

import org.jspecify.annotations.NullMarked;
