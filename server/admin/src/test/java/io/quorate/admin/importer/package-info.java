@NullMarked
package io.quorate.cli.importer;

import org.jspecify.annotations.NullMarked;
