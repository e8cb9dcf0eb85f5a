@NullMarked
package io.quorate.checker.grade;

import org.jspecify.annotations.NullMarked;
