/** What copies need from journals. */
@NullMarked
package dev.thalweg.jvm.journal.internal;

import org.jspecify.annotations.NullMarked;
