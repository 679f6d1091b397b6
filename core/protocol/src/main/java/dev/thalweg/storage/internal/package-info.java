/** Formats of summaries that clients and the service share. It is not part of the API. */
@NullMarked
package dev.thalweg.storage.internal;

import org.jspecify.annotations.NullMarked;
