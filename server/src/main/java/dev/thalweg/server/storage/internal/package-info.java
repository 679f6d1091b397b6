/** Parts of the stores that the production service uses as well. No API. */
@NullMarked
package dev.thalweg.server.storage.internal;

import org.jspecify.annotations.NullMarked;
