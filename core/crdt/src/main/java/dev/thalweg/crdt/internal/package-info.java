/** The clock of last-writer-wins values, and the check of replica ids. */
@NullMarked
package dev.thalweg.crdt.internal;

import org.jspecify.annotations.NullMarked;
