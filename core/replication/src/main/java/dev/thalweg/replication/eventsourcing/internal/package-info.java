/** What a node finds out about its journal after a restart. Not part of the API. */
@NullMarked
package dev.thalweg.replication.eventsourcing.internal;

import org.jspecify.annotations.NullMarked;
