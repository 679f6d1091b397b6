/**
 * Several services that work as one: Apache Pekko Cluster Sharding assigns each document to one of them, and the others
 * relay their clients to it. Start with {@link dev.thalweg.service.internal.cluster.ServiceCluster}.
 *
 * <p>A client's node sends the request to connect through the sharding, and repeats it until the owner responds.
 */
/*
 * Pekko only manages the cluster, because its remoting would cost more than the operations themselves. Among embedded
 * nodes, the database decides which side of a split continues (RemovalLease). The default times until a node is removed
 * are shorter than Pekko recommends, because removing a running node by mistake loses no edits: the database rejects
 * its writes.
 */
@NullMarked
package dev.thalweg.service.internal.cluster;

import org.jspecify.annotations.NullMarked;
