/** What copies need from journals. No API. */
@NullMarked
package dev.thalweg.jvm.journal.internal;

import org.jspecify.annotations.NullMarked;
