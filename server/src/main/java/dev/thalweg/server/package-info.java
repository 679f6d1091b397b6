/**
 * The collaboration service as a library. Start with {@link dev.thalweg.server.ThalwegServer};
 * {@link dev.thalweg.server.ServerSettings} and {@link dev.thalweg.server.Limit} configure it.
 */
@NullMarked
package dev.thalweg.server;

import org.jspecify.annotations.NullMarked;
