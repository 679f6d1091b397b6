/** What a node finds out about its journal after a restart. */
@NullMarked
package dev.thalweg.replication.eventsourcing.internal;

import org.jspecify.annotations.NullMarked;
