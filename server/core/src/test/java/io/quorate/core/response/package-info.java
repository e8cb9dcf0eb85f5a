@NullMarked
package io.quorate.core.response;

import org.jspecify.annotations.NullMarked;
