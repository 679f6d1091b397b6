/**
 * The common parts of distributed data structures (DDSes). Start with {@link dev.thalweg.dds.SharedObject}, the handle
 * an application uses. Each DDS is a package below this one, and these packages do not depend on each other. The
 * container ({@code dev.thalweg.container}) connects the channels to a service.
 */
@NullMarked
package dev.thalweg.dds;

import org.jspecify.annotations.NullMarked;
