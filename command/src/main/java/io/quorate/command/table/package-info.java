/** The model of every table, and its forms as text, Markdown and CSV. */
@NullMarked
package io.quorate.command.table;

import org.jspecify.annotations.NullMarked;
