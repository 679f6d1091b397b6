/**
 * Event sourcing with several writing nodes: concurrent events are resolved to the same history everywhere. Start with
 * {@link dev.thalweg.replication.eventsourcing.EntityKind}; applications implement
 * {@link dev.thalweg.replication.eventsourcing.EventSourced}.
 */
@NullMarked
package dev.thalweg.replication.eventsourcing;

import org.jspecify.annotations.NullMarked;
