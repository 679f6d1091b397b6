/**
 * Reads the settings of the service from a file, environment variables and the command line. Start with
 * {@link dev.thalweg.service.internal.settings.Settings}.
 */
@NullMarked
package dev.thalweg.service.internal.settings;

import org.jspecify.annotations.NullMarked;
