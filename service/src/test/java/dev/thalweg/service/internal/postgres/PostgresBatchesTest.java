package dev.thalweg.service.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.Commits;
import dev.thalweg.server.storage.internal.ObjectBatches;
import dev.thalweg.server.storage.internal.ObjectBatches.Found;
import dev.thalweg.service.internal.copy.DocumentReader;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PostgresBatchesTest {
    private static final DocumentKey PLAN = new DocumentKey("acme", "plan");
    private static final DocumentKey OTHER = new DocumentKey("other", "plan");
    private static final GitBlob BLOB = GitBlob.of("text ".repeat(100));

    private PostgresDatabase database;
    private PostgresStore store;

    @BeforeEach
    void open() throws Exception {
        database = PostgresDatabase.open(TestDatabase.create());
        store = new PostgresStore(database);
    }

    @AfterEach
    void close() {
        store.close();
        database.close();
    }

    private void create(DocumentKey document, List<GitObject> objects) throws Exception {
        store.write(List.of(new StoreWrite.Create(document, objects, objects.getLast().id(), 0)));
    }

    private static List<GitObject> chain(int length) {
        List<GitObject> commits = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            commits.add(new GitCommit(BLOB.id(), i == 0 ? List.of() : List.of(commits.getLast().id()), "Zoë",
                    "zoe@example.org", i, "Summary"));
        }
        return commits;
    }

    private List<GitObject> commits(DocumentKey document) throws Exception {
        List<GitObject> found = new ArrayList<>();
        Commits commits = new Commits(store, document, store.ref(document, "plan"));
        for (Commits.Entry entry = commits.next(); entry != null; entry = commits.next()) {
            found.addFirst(entry.commit());
        }
        return found;
    }

    @Test
    void aChainEndsWhereItsOwnDocumentLacksACommit() throws Exception {
        List<GitObject> chain = chain(100);
        create(OTHER, chain);
        create(PLAN, chain.subList(30, 100));
        assertThat(commits(OTHER)).isEqualTo(chain);
        assertThat(commits(PLAN)).isEqualTo(chain.subList(30, 100));
    }

    @Test
    void aBatchIsLimitedByTheSizeBeforeCompression() throws Exception {
        GitBlob foreign = GitBlob.of("of another tenant");
        GitBlob large = GitBlob.of("x".repeat(4 * 1024 * 1024));
        GitBlob larger = GitBlob.of("x".repeat(5 * 1024 * 1024));
        GitObject commit = chain(1).getFirst();
        create(OTHER, List.of(foreign));
        create(PLAN, List.of(BLOB, large, larger, commit));
        ObjectBatches batches = new ObjectBatches(store, PLAN);
        Deque<String> ids = new ArrayDeque<>(List.of(foreign.id(), BLOB.id(), large.id(), larger.id(), commit.id()));

        assertThat(batches.blobs(List.copyOf(ids))).containsOnly(BLOB.id(), large.id(), larger.id());
        assertThat(batches.take(ids)).containsExactly(new Found(foreign.id(), null), new Found(BLOB.id(), BLOB));
        for (GitObject alone : List.of(large, larger, commit)) {
            assertThat(batches.take(ids)).containsExactly(new Found(alone.id(), alone));
        }
    }

    @Test
    void aBackupSkipsOnlyTheDamagedObjectOfABatch() throws Exception {
        List<GitObject> chain = chain(20);
        create(PLAN, chain);
        String damaged = chain.remove(7).id();
        TestDatabase.query(database.pool(), "UPDATE object SET bytes = 'x' WHERE id = '" + damaged + "'");

        DocumentReader reader = new DocumentReader(store, PLAN);
        List<GitObject> read = new ArrayList<>();
        reader.readObjects(reader.ids(), read::addAll);
        assertThat(read).containsExactlyInAnyOrderElementsOf(chain);
        assertThat(reader.damage()).singleElement().asString().contains(damaged);
    }
}
