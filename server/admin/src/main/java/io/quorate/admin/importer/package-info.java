/**
 * The steps of {@code quorate import}: {@link io.quorate.cli.importer.DumpParser} checks the input
 * and fills a {@link io.quorate.cli.importer.Spool}, which {@link io.quorate.cli.importer.Importer}
 * then writes to the cluster.
 */
@NullMarked
package io.quorate.cli.importer;

import org.jspecify.annotations.NullMarked;
