/** The operations of {@link dev.thalweg.dds.directory.SharedDirectory}. */
@NullMarked
package dev.thalweg.dds.directory.internal;

import org.jspecify.annotations.NullMarked;
