/** The browser's sockets, requests, locks and keys, which the platform and the ES modules share. */
@NullMarked
package dev.thalweg.web.platform.internal;

import org.jspecify.annotations.NullMarked;
