/** Tests of rolling upgrades, downgrades and mixed clusters with releases b189245 and c5182e6. */
@NullMarked
package io.quorate.it.upgrade;

import org.jspecify.annotations.NullMarked;
