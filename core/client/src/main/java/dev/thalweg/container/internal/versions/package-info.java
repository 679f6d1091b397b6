/** Earlier versions, drafts and copies of a document. Start with {@code DocumentVersions}. */
@NullMarked
package dev.thalweg.container.internal.versions;

import org.jspecify.annotations.NullMarked;
