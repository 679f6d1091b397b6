/**
 * Implements {@link dev.thalweg.replication.Membership} and {@link dev.thalweg.replication.Messenger} with Apache Pekko
 * Cluster. Start with {@link dev.thalweg.cluster.ClusterMembership}.
 *
 * <p>Pekko has proven protocols for membership, failure detection and split-brain resolution. Its remoting can replace
 * {@code TcpMessenger}, because the nodes of a cluster already have connections, TLS and quarantine. Nodes without a
 * cluster use a fixed list, {@code Membership.of}, and need neither Pekko nor Scala.
 *
 * <p>Restart a node that was declared down. Nodes are named {@code host:port} because that name survives a restart, as
 * journals do and Pekko's own ids do not.
 */
/*
 * Reconsider Pekko Cluster if it is no longer maintained, or for nodes in several data centres.
 */
@NullMarked
package dev.thalweg.cluster;

import org.jspecify.annotations.NullMarked;
