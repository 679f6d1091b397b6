/** Parts of the console that the command of the service uses. They are not API. */
@NullMarked
package dev.thalweg.service.console.internal;

import org.jspecify.annotations.NullMarked;
