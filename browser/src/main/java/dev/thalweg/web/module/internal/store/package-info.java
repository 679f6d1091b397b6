/** Keeps documents in IndexedDB, a folder or the session storage. Start with {@code JsStore}. */
@NullMarked
package dev.thalweg.web.module.internal.store;

import org.jspecify.annotations.NullMarked;
