@NullMarked
package io.quorate.activity;

import org.jspecify.annotations.NullMarked;
