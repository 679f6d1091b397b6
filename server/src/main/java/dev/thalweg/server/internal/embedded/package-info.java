/**
 * Access to service documents for programs in the process of the service, without sockets and tokens. Start with
 * {@link dev.thalweg.server.ThalwegServer#access}.
 */
@NullMarked
package dev.thalweg.server.internal.embedded;

import org.jspecify.annotations.NullMarked;
