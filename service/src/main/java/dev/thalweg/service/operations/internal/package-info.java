/** What Logback creates by name. Not API. */
@NullMarked
package dev.thalweg.service.operations.internal;

import org.jspecify.annotations.NullMarked;
