package dev.thalweg.server.internal.session;

import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.server.internal.session.Loads.Purpose;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.internal.SummaryBuilder;
import dev.thalweg.storage.internal.SummaryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoadsTest {
    private static final long HEAP = 1 << 20;

    private final MemoryStore store = new MemoryStore();
    private final Loads loads = new Loads(ServerStore.of(store), Runnable::run, HEAP);
    /* Its cache has room for a summary that counts as large. */
    private final Loads roomy = new Loads(ServerStore.of(store), Runnable::run, 8 * HEAP);
    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<String> begun = new CopyOnWriteArrayList<>();

    @AfterEach
    void end() {
        release.complete(null);
    }

    private static DocumentKey key(String id) {
        return new DocumentKey("acme", id);
    }

    /* Starts a large load that lasts until it is released, and returns when it has a place or waits for one. */
    private CompletableFuture<String> slow(Purpose purpose, String id) {
        CompletableFuture<String> result = new CompletableFuture<>();
        AtomicBoolean attempted = new AtomicBoolean();
        threads.add(Thread.ofPlatform().daemon().start(() -> {
            try {
                result.complete(loads.run(purpose, key(id), load -> {
                    attempted.set(true);
                    load.read(HEAP);
                    begun.add(id);
                    release.join();
                    return id;
                }));
            } catch (Exception e) {
                result.completeExceptionally(e);
            }
        }));
        await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(1))
                .until(() -> attempted.get() && threads.getLast().getState() == Thread.State.WAITING);
        return result;
    }

    private String load(Purpose purpose, String id, long length) throws Exception {
        return loads.run(purpose, key(id), load -> {
            load.read(length);
            return id;
        });
    }

    @Test
    void twoLargeDocumentsAreLoadedAtATimeAndOthersDoNotWaitForThem() throws Exception {
        List<CompletableFuture<String>> results = Stream.of("a", "b", "c", "d").map(id -> slow(Purpose.EDITS, id))
                .toList();
        assertThat(load(Purpose.EDITS, "small", 100)).isEqualTo("small");
        assertThat(load(Purpose.READING, "a", HEAP)).isEqualTo("a");
        assertThat(begun).containsExactly("a", "b");

        release.complete(null);
        assertThat(results.stream().map(result -> join(result))).containsExactly("a", "b", "c", "d");
    }

    @Test
    void oneSlowDocumentLeavesAPlaceForTheOthers() throws Exception {
        for (int i = 0; i < 3; i++) {
            var unused = slow(Purpose.READING, "slow");
        }
        assertThat(load(Purpose.READING, "other", HEAP)).isEqualTo("other");
        assertThat(begun).containsExactly("slow");
    }

    @Test
    void aLoadThatFailsGivesBackItsPlace() throws Exception {
        for (int i = 0; i < 20; i++) {
            long length = i % 2 * HEAP;
            assertThatThrownBy(() -> loads.run(Purpose.EDITS, key("damaged"), load -> {
                load.read(length);
                throw new StoreException("unreadable");
            })).hasMessage("unreadable");
        }
        assertThat(load(Purpose.EDITS, "damaged", HEAP)).isEqualTo("damaged");
    }

    @Test
    void aDocumentThatWasLargeIsReadOnlyOncePerLoad() throws Exception {
        store.write(List.of(new StoreWrite.Create(key("board"), List.of(), "0".repeat(40), 0)));
        assertThat(readings(summarize("first", 300))).containsExactly(false, true);
        assertThat(readings(summarize("second", 300))).containsExactly(true);

        GitCommit shrunk = summarize("third", 1);
        assertThat(readings(shrunk)).containsExactly(true);
        assertThat(readings(shrunk)).containsExactly(false);
    }

    private GitCommit summarize(String text, int cards) throws Exception {
        SummaryBuilder tree = new SummaryBuilder();
        for (int i = 0; i < cards; i++) {
            tree.text("card " + i, text + " " + i);
        }
        StagedObjects staged = new StagedObjects(store, key("board"));
        GitCommit commit = new GitCommit(new SummaryStore(staged).write(tree.build(), null), List.of(), "", "", 0,
                text);
        staged.put(commit);
        store.write(List.of(new StoreWrite.Put(key("board"), staged.objects()),
                new StoreWrite.SetRef(key("board"), "board", commit.id())));
        return commit;
    }

    /* Returns, for each attempt of one load to read a summary, whether it had a place among the large loads. */
    private List<Boolean> readings(GitCommit commit) throws Exception {
        List<Boolean> large = new ArrayList<>();
        var unused = roomy.run(Purpose.EDITS, key("board"), load -> load.summary(commit.id(), objects -> {
            large.add(load.isLarge());
            return objects.read(commit.tree());
        }));
        return large;
    }

    @Test
    void theCacheDropsWhatWasUsedLeastRecently() {
        MemoryCache<String, Integer> cache = new MemoryCache<>(10);
        cache.put("a", 1, 4);
        cache.put("b", 2, 4);
        cache.put("too large", 3, 11);
        assertThat(cache.get("a")).isOne();
        cache.put("c", 4, 4);
        assertThat(Stream.of("a", "b", "too large", "c").map(cache::get)).containsExactly(1, null, null, 4);
    }
}
