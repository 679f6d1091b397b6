/**
 * Event sourcing with several writing nodes: concurrent events are resolved to the same history everywhere. Start with
 * {@link dev.thalweg.replication.eventsourcing.EntityKind}; applications implement
 * {@link dev.thalweg.replication.eventsourcing.EventSourced}.
 */
/*
 * A node that starts without its journal first reads the logs of all other members. Otherwise it would show existing
 * entities as new ones. Members may also delete events that all of them have, which is correct only if every writer
 * knows these events: if an empty node wrote immediately, some members could not order its events. Its request makes
 * the others forget what it had, so it can keep its name. The wait has no time limit, because a missing member may know
 * more than the others. Reconsider this if a new cluster must accept commands before all of its nodes are there. Nodes
 * of the key-value store need not wait, because each start uses a new replica id.
 *
 * Unless events are deleted, a snapshot is only a cache. An event that is concurrent with it can still be merged, by a
 * replay from an earlier state. So a node need not keep events in memory for an absent member, and a restored node
 * loses nothing. A snapshot has a recent state and the last one that all members had, so that the end of a partition
 * does not replay everything.
 */
@NullMarked
package dev.thalweg.replication.eventsourcing;

import org.jspecify.annotations.NullMarked;
