/**
 * The storage model of documents: git objects (blobs, trees, commits), and the summary trees that clients write. Ids
 * and formats are those of git and of Fluid's storage service.
 */
@NullMarked
package dev.thalweg.storage;

import org.jspecify.annotations.NullMarked;
