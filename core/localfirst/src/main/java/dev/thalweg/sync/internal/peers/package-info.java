/** A session in which the editors of a document exchange its events directly, without a hub. */
@NullMarked
package dev.thalweg.sync.internal.peers;

import org.jspecify.annotations.NullMarked;
