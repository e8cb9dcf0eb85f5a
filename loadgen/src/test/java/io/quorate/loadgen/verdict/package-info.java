@NullMarked
package io.quorate.loadgen.verdict;

import org.jspecify.annotations.NullMarked;
