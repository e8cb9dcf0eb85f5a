@NullMarked
package io.quorate.http.activity;

import org.jspecify.annotations.NullMarked;
