@NullMarked
package io.quorate.client.http;

import org.jspecify.annotations.NullMarked;
