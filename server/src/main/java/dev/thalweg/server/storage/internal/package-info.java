/** The store in memory, and the parts of the stores that the production service uses as well. */
@NullMarked
package dev.thalweg.server.storage.internal;

import org.jspecify.annotations.NullMarked;
