package dev.thalweg.bench.breadth;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares rows with their aims, and writes them as a table. */
final class Gaps {
    private static final String NONE = "–";
    private static final String HEADER = """
            | row | n | ms | at 10 n, ms (first) | growth | peers at 10 n, ms (first) | hardest aim | gap |
            | --- | --: | --: | --: | --: | --- | --- | --: |
            """;

    /**
     * The factor by which a row misses one aim.
     *
     * @param atMost whether the real one is smaller, because the peer was stopped
     */
    private record Gap(String aim, double factor, boolean atMost) {}

    private final List<Row> peers;

    Gaps(List<Row> peers) {
        this.peers = peers;
    }

    /** Returns a table of the rows, beginning with the largest gap. */
    String table(List<Row> rows) {
        return rows.stream().sorted(Comparator.comparingDouble((Row row) -> gap(row).factor()).reversed())
                .map(this::line).collect(Collectors.joining("", HEADER, ""));
    }

    private Stream<Row> peersOf(Row row) {
        return peers.stream().filter(peer -> peer.feature().equals(row.feature()) && peer.step().equals(row.step())
                && peer.size() == row.size());
    }

    private Gap gap(Row row) {
        Gap growth = new Gap("growth " + Aims.GROWTH, row.times().growth() / Aims.GROWTH, false);
        return Stream.concat(Stream.of(growth), peersOf(row).flatMap(peer -> gapTo(peer, row)))
                .max(Comparator.comparingDouble(Gap::factor)).orElseThrow();
    }

    private static Stream<Gap> gapTo(Row peer, Row row) {
        return Aims.factor(row, peer.api()).stream().boxed().flatMap(factor -> {
            String aim = BigDecimal.valueOf(factor).stripTrailingZeros().toPlainString() + " × " + peer.api();
            double needed = row.times().large() / factor;
            return switch (peer.outcome()) {
                case Row.Timed times -> Stream.of(new Gap(aim, needed / times.large(), false));
                case Row.Stopped(double limit) -> Stream.of(new Gap(aim, needed / limit, true));
                case Row.Unreached _ -> Stream.empty();
            };
        });
    }

    private String line(Row row) {
        String others = peersOf(row).map(peer -> peer.api() + " " + describe(peer.outcome()))
                .collect(Collectors.joining(", "));
        Gap gap = gap(row);
        return String.format(Locale.ROOT, "| %s | %,d | %s | %s | %s | %s | %s | %s |\n", row.title(), row.size(),
                number(row.times().usual()), describe(row.outcome()), number(row.times().growth()),
                others.isEmpty() ? NONE : others, gap.aim(), (gap.atMost() ? "≤ " : "") + number(gap.factor()));
    }

    /** Returns the outcome at the larger size, as the table shows it. */
    static String describe(Row.Outcome outcome) {
        return switch (outcome) {
            case Row.Timed times -> number(times.large())
                    + (times.first().isPresent() ? " (" + number(times.first().getAsDouble()) + ")" : "");
            case Row.Stopped(double limit) -> "stopped at " + number(limit);
            case Row.Unreached _ -> "not reached";
        };
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.1f" : "%,.0f", value);
    }
}
