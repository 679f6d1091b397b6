/** The commands and their arguments. Start with {@code ServiceCommand}. */
@NullMarked
package dev.thalweg.service.internal.cli;

import org.jspecify.annotations.NullMarked;
