/** Times every feature through every interface, at two sizes a factor of ten apart. */
@NullMarked
package io.quorate.bench.features;

import org.jspecify.annotations.NullMarked;
