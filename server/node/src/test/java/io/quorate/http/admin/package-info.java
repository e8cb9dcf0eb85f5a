@NullMarked
package io.quorate.http.admin;

import org.jspecify.annotations.NullMarked;
