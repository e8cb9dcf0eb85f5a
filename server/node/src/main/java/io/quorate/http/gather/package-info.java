/** Gathers a report from every member of the cluster. */
@NullMarked
package io.quorate.http.gather;

import org.jspecify.annotations.NullMarked;
