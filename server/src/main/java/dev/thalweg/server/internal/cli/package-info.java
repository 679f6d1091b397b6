/**
 * The command-line options that programs with a service have in common, for picocli. Start with
 * {@link dev.thalweg.server.internal.cli.ServiceOptions}.
 */
@NullMarked
package dev.thalweg.server.internal.cli;

import org.jspecify.annotations.NullMarked;
