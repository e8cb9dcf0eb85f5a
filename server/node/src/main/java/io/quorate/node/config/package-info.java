/** Node configuration: the environment variables, their parsing and their validation. */
@NullMarked
package io.quorate.node.config;

import org.jspecify.annotations.NullMarked;
