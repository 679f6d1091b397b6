package dev.thalweg.bench.breadth;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares rows with their aims, and writes them as a table. */
final class Gaps {
    private static final double MAX_GROWTH = 15;
    private static final double JVM_SHARE = 0.5;
    private static final String HEADER = """
            | row | n | ms | at 10 n, ms | growth | peers at 10 n, ms | times the peer | gap |
            | --- | --: | --: | --: | --: | --- | --: | --: |
            """;

    private final List<Row> peers;

    Gaps(List<Row> peers) {
        this.peers = peers;
    }

    /** Returns a table of the rows with the largest gaps, beginning with the worst. */
    String table(List<Row> rows, int limit) {
        return rows.stream().sorted(Comparator.comparingDouble(this::gap).reversed()).limit(limit).map(this::line)
                .collect(Collectors.joining("", HEADER, ""));
    }

    private Stream<Row> peersOf(Row row) {
        return peers.stream().filter(peer -> peer.feature().equals(row.feature()) && peer.step().equals(row.step())
                && peer.size() == row.size());
    }

    /* The time divided by that of the fastest peer, or 0 without a peer. */
    private double ratio(Row row) {
        return peersOf(row).mapToDouble(peer -> row.large() / peer.large()).max().orElse(0);
    }

    private double gap(Row row) {
        return Math.max(row.growth() / MAX_GROWTH, ratio(row) / (row.api().equals("Java") ? JVM_SHARE : 1));
    }

    private String line(Row row) {
        String others = peersOf(row).map(peer -> peer.api() + " " + number(peer.large()))
                .collect(Collectors.joining(", "));
        return String.format(Locale.ROOT, "| %s | %,d | %s | %s | %s | %s | %s | %s |\n", row.title(), row.size(),
                number(row.usual()), number(row.large()), number(row.growth()), others.isEmpty() ? "–" : others,
                others.isEmpty() ? "–" : number(ratio(row)), number(gap(row)));
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.1f" : "%,.0f", value);
    }
}
