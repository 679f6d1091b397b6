/** What the modules that start a service share. Not API. */
@NullMarked
package dev.thalweg.server.internal;

import org.jspecify.annotations.NullMarked;
