@NullMarked
package io.quorate.replication.api;

import org.jspecify.annotations.NullMarked;
