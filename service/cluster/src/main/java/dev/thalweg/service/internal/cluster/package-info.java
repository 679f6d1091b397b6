/**
 * Several services that work as one: Apache Pekko Cluster Sharding assigns each document to one of them, and the others
 * relay their clients to it. Start with {@link dev.thalweg.service.internal.cluster.ServiceCluster}.
 *
 * <p>A client's node sends the request to connect through the sharding, and repeats it until the owner responds.
 */
@NullMarked
package dev.thalweg.service.internal.cluster;

import org.jspecify.annotations.NullMarked;
