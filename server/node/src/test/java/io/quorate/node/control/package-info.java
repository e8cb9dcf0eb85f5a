@NullMarked
package io.quorate.node.control;

import org.jspecify.annotations.NullMarked;
