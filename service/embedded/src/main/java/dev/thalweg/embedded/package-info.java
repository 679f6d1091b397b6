/** The service inside a Java application. Start with {@link EmbeddedService}. */
@NullMarked
package dev.thalweg.embedded;

import org.jspecify.annotations.NullMarked;
