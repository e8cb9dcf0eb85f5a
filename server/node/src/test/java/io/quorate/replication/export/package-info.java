@NullMarked
package io.quorate.replication.export;

import org.jspecify.annotations.NullMarked;
