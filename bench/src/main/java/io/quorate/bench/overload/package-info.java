/** Measures what Quorate and etcd serve when they are offered more than they can. */
@NullMarked
package io.quorate.bench.overload;

import org.jspecify.annotations.NullMarked;
