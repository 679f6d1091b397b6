/** What runs in a page in place of the threads, sockets, folders and reflection of the JVM. */
@NullMarked
package dev.thalweg.teavm.internal.page;

import org.jspecify.annotations.NullMarked;
