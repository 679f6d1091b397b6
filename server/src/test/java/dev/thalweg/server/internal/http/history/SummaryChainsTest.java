package dev.thalweg.server.internal.http.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.history.internal.HistorySource.Base;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SummaryChainsTest {
    private static final DocumentKey PLAN = new DocumentKey("acme", "plan");

    private final MemoryStore store = new MemoryStore();
    private final SummaryChains chains = new SummaryChains(ServerStore.of(store));
    private final List<Base> summaries = new ArrayList<>();
    private final List<String> trees = new ArrayList<>();

    private void add(int... points) throws Exception {
        for (int point : points) {
            StagedObjects staged = new StagedObjects(store, PLAN);
            trees.add(new SummaryStore(staged).write(new SummaryNode.Tree(Map.of(ProtocolState.FOLDER,
                    new ProtocolState(point, 0, List.of(), List.of(), List.of()).toSummary())), null));
            GitCommit commit = new GitCommit(trees.getLast(),
                    summaries.isEmpty() ? List.of() : List.of(summaries.getLast().commit()), "a", "a@b", 0, "");
            staged.put(commit);
            store.write(store.header(PLAN) == null
                    ? List.of(new StoreWrite.Create(PLAN, staged.objects(), commit.id(), 0))
                    : List.of(new StoreWrite.Put(PLAN, staged.objects()),
                            new StoreWrite.SetRef(PLAN, "plan", commit.id())));
            summaries.add(new Base(commit.id(), point));
        }
    }

    private void delete(String... ids) {
        assertThat(store.deleteObjects(PLAN, List.of(ids), Set.copyOf(store.commits(PLAN)))).isTrue();
    }

    private void assertFindsEveryPoint() throws Exception {
        SummaryChain chain = chains.of(PLAN, 0);
        for (int point : IntStream.range(0, 60).toArray()) {
            assertThat(chain.at(point)).isEqualTo(summaries.reversed().stream().filter(each -> each.point() <= point)
                    .findFirst().orElse(summaries.getFirst()));
            assertThat(chain.from(point).get(0)).isEqualTo(
                    summaries.stream().filter(each -> each.point() >= point).findFirst().orElse(summaries.getLast()));
        }
    }

    @Test
    void followsNewSummariesTheRetentionAndAnErasure() throws Exception {
        add(0, 3, 3, 10, 11, 20, 20, 20, 31);
        assertFindsEveryPoint();
        add(40, 41);
        assertFindsEveryPoint();
        delete(summaries.removeFirst().commit(), summaries.removeFirst().commit());
        assertFindsEveryPoint();
        summaries.clear();
        add(35, 40, 41);
        assertFindsEveryPoint();
    }

    @Test
    void neverReturnsAPartlyDeletedSummary() throws Exception {
        add(0, 10, 20, 30, 40, 50, 60);
        delete(trees.get(0), trees.get(4));
        SummaryChain chain = chains.of(PLAN, 0).from(0);
        assertThat(chain.get(0)).isEqualTo(summaries.get(1));
        assertThat(chain.at(45)).isEqualTo(summaries.get(3));
        assertThat(chain.from(35).get(0)).isEqualTo(summaries.get(5));
    }
}
