/**
 * What the implementations of DDSes share. Start with {@link Kernel}, the state machine behind a DDS.
 * {@link KeyedValues} has the rules of maps, {@link DocumentIds} the compressed ids, and {@link Describer} describes
 * changes.
 */
@NullMarked
package dev.thalweg.dds.internal;

import org.jspecify.annotations.NullMarked;
