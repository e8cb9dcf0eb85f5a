/** Child processes of the tools and the integration tests. */
@NullMarked
package io.quorate.command.process;

import org.jspecify.annotations.NullMarked;
