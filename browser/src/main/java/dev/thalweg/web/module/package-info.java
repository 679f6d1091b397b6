/**
 * The entry points of the ES modules. {@link dev.thalweg.web.module.Module} lists the exports of the client for service
 * documents, {@code FullModule} adds the large data structures, and {@link dev.thalweg.web.module.LocalModule} those
 * for local-first documents.
 */
@NullMarked
package dev.thalweg.web.module;

import org.jspecify.annotations.NullMarked;
