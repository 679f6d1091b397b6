/** The commands and their arguments. Start with {@code ServiceCommand}. Not API. */
@NullMarked
package dev.thalweg.service.internal.cli;

import org.jspecify.annotations.NullMarked;
