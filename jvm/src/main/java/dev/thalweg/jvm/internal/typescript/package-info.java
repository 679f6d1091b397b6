/** Describes the types of a document in TypeScript and in JSON. Start with {@code TypeScriptSource}. */
@NullMarked
package dev.thalweg.jvm.internal.typescript;

import org.jspecify.annotations.NullMarked;
