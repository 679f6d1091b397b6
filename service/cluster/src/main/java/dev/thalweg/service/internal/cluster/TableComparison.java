package dev.thalweg.service.internal.cluster;

import dev.thalweg.service.internal.cluster.NodeTable.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Compares the members of a cluster with the nodes that renew their rows in the database. It counts readings of the
 * table instead of seconds, so that a pause of this node is not taken for the silence of the others. Not thread-safe.
 */
final class TableComparison {
    /* A running node renews its row at least once in so many readings, and its cluster learns of a new node. */
    private static final int SETTLED = 3;
    /* Both clusters can count themselves as the larger one, so each waits only so long for the other to leave. */
    private static final int WAIT_FOR_SMALLER = 8;

    /**
     * What a reading has shown.
     *
     * @param disagreeing the nodes that are only in the cluster or only in the database, and have been for a while
     * @param silent the members that have stopped renewing their rows
     * @param otherCluster if this node has to join another cluster, the nodes of that one; otherwise empty
     */
    record Result(Set<String> disagreeing, Set<String> silent, List<String> otherCluster) {}

    private final String self;
    private final int silentReadings;
    private Map<String, Row> previous = Map.of();
    /* For each row that has been renewed, the readings since. */
    private Map<String, Integer> unchanged = Map.of();
    /* For each member, the readings in which its row was missing or unchanged. */
    private Map<String, Integer> absent = Map.of();
    /* For each node that renews its row, the readings in which it was no member. */
    private Map<String, Integer> outside = Map.of();
    private int split;
    private boolean contested;

    /** @param silentReadings after how many readings without a renewal a member counts as silent */
    TableComparison(String self, int silentReadings) {
        this.self = self;
        this.silentReadings = silentReadings;
    }

    /** Starts again after this node could not use the database, since the others may not have been able to either. */
    void interrupted() {
        absent = Map.of();
    }

    /** Returns whether the last reading had a node of another cluster that may be running. */
    boolean isContested() {
        return contested;
    }

    /** @param credentials those of this node's cluster */
    Result compare(List<Row> rows, Set<String> members, @Nullable Credentials credentials) {
        Map<String, Row> current = new HashMap<>();
        Map<String, Integer> ages = new HashMap<>();
        Map<String, Integer> strangers = new HashMap<>();
        List<Row> foreign = new ArrayList<>();
        for (Row row : rows) {
            String node = row.address();
            current.put(node, row);
            int age = previous.isEmpty() ? SETTLED
                    : row.equals(previous.get(node)) ? unchanged.getOrDefault(node, SETTLED) + 1 : 0;
            ages.put(node, age);
            boolean ofAnotherCluster = !Objects.equals(row.credentials(), credentials);
            if (age < SETTLED && (ofAnotherCluster || !members.contains(node))) {
                strangers.put(node, outside.getOrDefault(node, 0) + 1);
                // Only a second renewal shows that it runs: a restore of the database also changes rows.
                if (ofAnotherCluster && age == 0 && outside.containsKey(node)) {
                    foreign.add(row);
                }
            }
        }
        Map<String, Integer> missing = new HashMap<>();
        for (String member : members) {
            if (!member.equals(self) && ages.getOrDefault(member, SETTLED) > 0) {
                missing.put(member, absent.getOrDefault(member, 0) + 1);
            }
        }
        contested = rows.stream().anyMatch(
                row -> strangers.containsKey(row.address()) && !Objects.equals(row.credentials(), credentials));
        previous = current;
        unchanged = ages;
        outside = strangers;
        absent = missing;
        split = strangers.isEmpty() ? 0 : split + (foreign.isEmpty() ? 0 : 1);
        Set<String> disagreeing = atLeast(strangers, SETTLED + 1);
        disagreeing.addAll(atLeast(missing, SETTLED));
        boolean leaves = !foreign.isEmpty() && (split >= WAIT_FOR_SMALLER || isSmaller(members, credentials, foreign));
        return new Result(disagreeing, atLeast(missing, silentReadings),
                leaves ? foreign.stream().map(Row::address).toList() : List.of());
    }

    /* Both clusters come to opposite results, also if they have the same size. */
    private static boolean isSmaller(Set<String> members, @Nullable Credentials own, List<Row> foreign) {
        return members.size() != foreign.size() ? members.size() < foreign.size()
                : text(own).compareTo(text(foreign.getFirst().credentials())) < 0;
    }

    private static String text(@Nullable Credentials credentials) {
        return credentials == null ? "" : credentials.encoded();
    }

    private static Set<String> atLeast(Map<String, Integer> counts, int limit) {
        Set<String> nodes = new TreeSet<>();
        counts.forEach((node, count) -> {
            if (count >= limit) {
                nodes.add(node);
            }
        });
        return nodes;
    }
}
