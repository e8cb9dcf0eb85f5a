@NullMarked
package io.quorate.replication.rollback;

import org.jspecify.annotations.NullMarked;
