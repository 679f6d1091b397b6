/** How sessions send ephemeral stores: their JSON, and the changes that wait. */
@NullMarked
package dev.thalweg.ephemeral.internal;

import org.jspecify.annotations.NullMarked;
