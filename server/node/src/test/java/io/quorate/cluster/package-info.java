@NullMarked
package io.quorate.cluster;

import org.jspecify.annotations.NullMarked;
