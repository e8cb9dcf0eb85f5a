/** What a node reports about itself and its cluster: status, health, arrivals and convergence. */
@NullMarked
package io.quorate.http.status;

import org.jspecify.annotations.NullMarked;
