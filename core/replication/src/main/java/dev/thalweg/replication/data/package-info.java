/**
 * A replicated key-value store whose values are CRDTs. Start with {@link dev.thalweg.replication.data.DistributedData}.
 *
 * <p>Every node stores all keys and reads and writes locally. Changes are sent as deltas, and nodes periodically
 * compare digests to repair losses. Callers can require responses of several nodes with
 * {@link dev.thalweg.replication.data.Consistency}.
 *
 * <p>A deletion wins over all concurrent writes of a key, even over writes that a majority has acknowledged. The next
 * write starts with an empty value. A write with a quorum fails if one of these nodes already had the deletion, so a
 * write that begins after a confirmed deletion is never confirmed and then dropped. The store does not repeat it,
 * because the deleting node may have seen it. To remove only what the caller has seen, use {@code ORSet.clear},
 * {@code ORMap.remove} or {@code Resettable.reset}.
 *
 * <p>Once a minute, the members agree on a round of pruning, in which they forget the replica ids of ended processes
 * and the names of deleted keys.
 * <ul>
 * <li>While a member is down, nothing is pruned; reads and writes are not affected. Remove a node that will not return
 *     from the membership.
 * <li>Sets forget a replica when none of its elements are left. Counters add its count to that of the replica
 *     {@code *}. Maps of counters and bounded counters keep the counts inside, and registers have nothing to prune.
 *     Implement {@link dev.thalweg.crdt.Prunable} for your own types.
 * <li>A node that has missed a round discards its state, fetches everything again, and notifies its listeners. It
 *     repeats the writes of its present run, and those of earlier runs that reached no other node.
 * <li>A node that was removed from the membership loses the changes that it wrote before it could know, if it returns
 *     with its old journal. So does a node without durable keys that has exchanged changes only with similar nodes. A
 *     current member with a journal is never affected.
 * <li>If two halves of a cluster have excluded each other, they can run different rounds with the same number. The
 *     round with the greater id wins, and the other half fetches everything again.
 * </ul>
 */
/*
 * For deleted keys, Pekko's Distributed Data forbids all later writes, and other stores let a late write restore the
 * key. Here a key has an epoch, which counts its deletions and re-creations. A node that has a later epoch than a write
 * names the entry in the member `deleted` of its acknowledgement.
 */
@NullMarked
package dev.thalweg.replication.data;

import org.jspecify.annotations.NullMarked;
