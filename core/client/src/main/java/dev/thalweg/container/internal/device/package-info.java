/**
 * Keeps a container and its pending edits on the device. Start with {@code StoredContainer} for a store, and with
 * {@code TabWork} for a tab without one.
 */
@NullMarked
package dev.thalweg.container.internal.device;

import org.jspecify.annotations.NullMarked;
