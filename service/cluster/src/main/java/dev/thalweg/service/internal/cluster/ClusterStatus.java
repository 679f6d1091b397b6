package dev.thalweg.service.internal.cluster;

import java.util.Set;

/**
 * What a node knows about its place in the cluster.
 *
 * @param member whether it is a member
 * @param reachesDatabase false after it has failed to renew its row
 * @param disagreeing the nodes that renew their rows in the database without being members, and the members that do not
 */
public record ClusterStatus(boolean member, boolean reachesDatabase, Set<String> disagreeing) {}
