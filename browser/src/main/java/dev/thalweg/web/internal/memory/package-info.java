/**
 * The service of {@code ThalwegClient.inMemory()}. It is a program of its own, {@code memory.js}, so that pages do not
 * load it. Two programs share no objects, so {@link dev.thalweg.web.internal.memory.MemoryLink} in the client and {@link
 * dev.thalweg.web.internal.memory.MemoryServer} exchange JSON. Both come from the same build, so the format can change.
 */
@NullMarked
package dev.thalweg.web.internal.memory;

import org.jspecify.annotations.NullMarked;
