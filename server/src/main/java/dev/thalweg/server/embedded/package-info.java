/** What a client in the process of the service may do. See {@link dev.thalweg.server.ThalwegServer#access}. */
@NullMarked
package dev.thalweg.server.embedded;

import org.jspecify.annotations.NullMarked;
