/** Reads files and values as people write them. No API. */
@NullMarked
package dev.thalweg.service.settings.internal;

import org.jspecify.annotations.NullMarked;
