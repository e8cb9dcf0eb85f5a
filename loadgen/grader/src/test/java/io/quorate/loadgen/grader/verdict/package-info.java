@NullMarked
package io.quorate.checker.verdict;

import org.jspecify.annotations.NullMarked;
