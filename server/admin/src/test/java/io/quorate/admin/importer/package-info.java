@NullMarked
package io.quorate.admin.importer;

import org.jspecify.annotations.NullMarked;
