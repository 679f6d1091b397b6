package dev.thalweg.server.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.Commits;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import dev.thalweg.storage.internal.SummaryStore;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The requests with which a load reads a summary from a store behind a network. */
class ReadAheadTest implements ObjectBatches.Queries {
    private static final DocumentKey ROW = new DocumentKey("acme", "row");
    private static final GitBlob PHOTO = GitBlob.of("photo");

    private final MemoryStore store = new MemoryStore();
    private final List<List<String>> requests = new ArrayList<>();
    private final Loads loads = new Loads(ServerStore.of(remote()), Runnable::run, 1L << 30);
    private boolean failing;

    private DocumentStore remote() {
        return (DocumentStore) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {DocumentStore.class, ObjectBatches.Store.class}, (proxy, method, arguments) -> {
                    if (method.getName().startsWith("object")) {
                        requests.add(List.of((String) arguments[1]));
                    }
                    return method.getName().equals("batches") ? this : method.invoke(store, arguments);
                });
    }

    @Override
    public List<ObjectBatches.Found> first(List<String> ids) throws StoreException {
        if (failing) {
            throw new StoreException("no connection");
        }
        requests.add(ids);
        List<ObjectBatches.Found> found = new ArrayList<>();
        for (String id : ids) {
            found.add(new ObjectBatches.Found(id, store.object(ROW, id)));
        }
        return found;
    }

    @Override
    public List<String> blobs(List<String> ids) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<Commits.Entry> commits(String latest, int limit) {
        throw new UnsupportedOperationException();
    }

    @BeforeEach
    void create() throws StoreException {
        store.write(List.of(new StoreWrite.Create(ROW, List.of(PHOTO), "0".repeat(40), 0)));
    }

    /* Returns a summary of three levels with an attachment. */
    private static SummaryNode.Tree tree(String title) {
        SummaryBuilder root = new SummaryBuilder().text("title", title).put(".blobs",
                new SummaryBuilder().put("0", new SummaryNode.Attachment(PHOTO.id())).build());
        for (int i = 0; i < 10; i++) {
            root.put("part " + i, new SummaryBuilder().text("header", "header " + i).text("body", "body " + i).build());
        }
        return root.build();
    }

    private GitCommit summarize(String title) throws Exception {
        StagedObjects staged = new StagedObjects(store, ROW);
        GitCommit commit = new GitCommit(new SummaryStore(staged).write(tree(title), null), List.of(), "", "", 0, "");
        staged.put(commit);
        store.write(List.of(new StoreWrite.Put(ROW, staged.objects()), new StoreWrite.SetRef(ROW, "row", commit.id())));
        return commit;
    }

    private SummaryNode.Tree read(GitCommit commit) throws Exception {
        requests.clear();
        return loads.run(Loads.Purpose.READING, ROW, load -> load.summary(commit.id(), commit)).tree();
    }

    @Test
    void aSmallSummaryTakesOneRequestForEachLevelAndThenNone() throws Exception {
        GitCommit first = summarize("Pump");
        assertThat(read(first)).isEqualTo(tree("Pump"));
        assertThat(requests).hasSize(3).noneMatch(ids -> ids.contains(PHOTO.id()));
        assertThat(read(first)).isEqualTo(tree("Pump"));
        assertThat(requests).isEmpty();

        GitCommit second = summarize("Hose");
        assertThat(read(second)).isEqualTo(tree("Hose"));
        assertThat(requests).containsExactly(List.of(second.tree()), List.of(GitBlob.of("Hose").id()));
    }

    @Test
    void anEarlierSummaryComesFromTheStore() throws Exception {
        GitCommit first = summarize("Pump");
        var unused = read(first);
        GitCommit second = summarize("Hose");
        assertThat(store.deleteObjects(ROW, List.of(GitBlob.of("Pump").id()), Set.of(first.id(), second.id())))
                .isTrue();
        assertThatThrownBy(() -> read(first)).hasMessageContaining("no blob");
    }

    @Test
    void aFailedRequestIsAFailureOfTheStore() throws Exception {
        GitCommit commit = summarize("Pump");
        failing = true;
        assertThatThrownBy(() -> read(commit)).isInstanceOf(StoreException.class).hasMessage("no connection");
        failing = false;
        assertThat(read(commit)).isEqualTo(tree("Pump"));
    }
}
