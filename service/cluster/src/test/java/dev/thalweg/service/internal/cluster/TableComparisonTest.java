package dev.thalweg.service.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.service.internal.cluster.NodeTable.Row;
import dev.thalweg.service.internal.cluster.TableComparison.Result;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TableComparisonTest {
    private static final Credentials LOW = new Credentials("aaaa");
    private static final Credentials HIGH = new Credentials("bbbb");

    private final TableComparison comparison = new TableComparison("a:1", 5);

    private static Row row(String address, int second, Credentials credentials) {
        return new Row(address, Instant.ofEpochSecond(second), credentials, false);
    }

    private List<Result> read(int readings, Set<String> members, Credentials own, IntFunction<List<Row>> table) {
        return IntStream.range(0, readings).mapToObj(i -> comparison.compare(table.apply(i), members, own)).toList();
    }

    private static int firstLeaving(List<Result> results) {
        return (int) results.stream().takeWhile(result -> result.otherCluster().isEmpty()).count();
    }

    @Test
    void membersThatRenewTheirRowsAndRowsOfKilledNodesAreNoDisagreement() {
        assertThat(read(20, Set.of("a:1", "b:1"), LOW,
                i -> List.of(row("a:1", i, LOW), row("b:1", i / 2, LOW), row("killed:1", 0, HIGH))))
                .containsOnly(new Result(Set.of(), Set.of(), List.of()));
    }

    @Test
    void theRowsOfARestoredDatabaseAreNoOtherCluster() {
        assertThat(read(20, Set.of("a:1"), LOW, i -> i < 5 ? List.of(row("a:1", i, LOW))
                : List.of(row("a:1", i, i == 5 ? HIGH : LOW), row("earlier:1", 0, HIGH))))
                .containsOnly(new Result(Set.of(), Set.of(), List.of()));
    }

    @Test
    void aMemberIsSilentOnlyAfterReadingsThatFollowEachOther() {
        IntFunction<List<Row>> table = i -> List.of(row("a:1", i, LOW), row("b:1", 0, LOW));
        assertThat(read(4, Set.of("a:1", "b:1"), LOW, table).getLast())
                .isEqualTo(new Result(Set.of("b:1"), Set.of(), List.of()));
        comparison.interrupted();
        assertThat(read(5, Set.of("a:1", "b:1"), LOW, table)).extracting(result -> result.silent().size())
                .containsExactly(0, 0, 0, 0, 1);
    }

    @Test
    void ofTwoEqualClustersOneLeavesAtOnce() {
        assertThat(firstLeaving(read(20, Set.of("a:1"), LOW, i -> List.of(row("a:1", i, LOW), row("b:1", i, HIGH)))))
                .isEqualTo(2);
    }

    @Test
    void theOtherOneLeavesLaterAndReportsTheDisagreementMeanwhile() {
        List<Result> results = read(20, Set.of("a:1"), HIGH, i -> List.of(row("a:1", i, HIGH), row("b:1", i, LOW)));
        assertThat(firstLeaving(results)).isEqualTo(9);
        assertThat(results.get(5).disagreeing()).containsExactly("b:1");
    }

    @Test
    void anotherClusterCountsUntilItsRowsAreRemovedOrNoLongerRenewed() {
        read(2, Set.of("a:1"), HIGH, i -> List.of(row("a:1", i, HIGH), row("joining:1", i, HIGH)));
        assertThat(comparison.isContested()).isFalse();
        read(3, Set.of("a:1"), HIGH, i -> List.of(row("a:1", i, HIGH), row("b:1", 0, LOW)));
        assertThat(comparison.isContested()).isTrue();
        read(1, Set.of("a:1"), HIGH, i -> List.of(row("a:1", i, HIGH), row("b:1", 0, LOW)));
        assertThat(comparison.isContested()).isFalse();
    }

    @Test
    void theSmallerClusterLeavesFirst() {
        List<Result> results = read(3, Set.of("a:1"), HIGH,
                i -> List.of(row("a:1", i, HIGH), row("b:1", i, LOW), row("c:1", i, LOW)));
        assertThat(results.getLast().otherCluster()).containsExactly("b:1", "c:1");
    }
}
