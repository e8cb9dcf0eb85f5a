/**
 * The steps of {@code quorate import}: {@link io.quorate.admin.importer.DumpParser} checks the
 * input and fills a {@link io.quorate.admin.importer.Spool}, which {@link
 * io.quorate.admin.importer.Importer} then writes to the cluster.
 */
@NullMarked
package io.quorate.admin.importer;

import org.jspecify.annotations.NullMarked;
