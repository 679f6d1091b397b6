/** The store of documents in a SQLite database. */
@NullMarked
package dev.thalweg.server.storage.internal.sqlite;

import org.jspecify.annotations.NullMarked;
