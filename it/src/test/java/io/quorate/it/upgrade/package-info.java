/** Tests of rolling upgrades, downgrades and mixed clusters with earlier releases. */
@NullMarked
package io.quorate.it.upgrade;

import org.jspecify.annotations.NullMarked;
