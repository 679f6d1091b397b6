/**
 * Open local-first documents and their stores on a device, for the clients in Java and JavaScript. Start with
 * {@link dev.thalweg.sync.internal.OpenDocument}. Not part of the API.
 */
@NullMarked
package dev.thalweg.sync.internal;

import org.jspecify.annotations.NullMarked;
