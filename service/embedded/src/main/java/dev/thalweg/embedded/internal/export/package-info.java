/** The files to which documents and tenants are exported. */
@NullMarked
package dev.thalweg.embedded.internal.export;

import org.jspecify.annotations.NullMarked;
