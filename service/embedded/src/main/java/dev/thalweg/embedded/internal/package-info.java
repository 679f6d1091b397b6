/** What the embedded service shares with the production service. */
@NullMarked
package dev.thalweg.embedded.internal;

import org.jspecify.annotations.NullMarked;
