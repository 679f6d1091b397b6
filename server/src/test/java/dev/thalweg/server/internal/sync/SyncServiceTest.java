package dev.thalweg.server.internal.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.byzantine.EntryCheck;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.HubMember;
import dev.thalweg.sync.PushReply;
import dev.thalweg.sync.SyncHub;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.SyncState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SyncServiceTest {
    /** More documents than remain loaded without clients. */
    private static final int DOCUMENTS = 1010;

    private final SyncService service = new SyncService(outcomes -> new MemoryJournal(), SyncLimits.DEFAULT,
            EntryCheck.FORM);

    /** A result that arrives on another thread. */
    private static final class Reply<T> implements Outcome<T> {
        private final CompletableFuture<T> future = new CompletableFuture<>();

        @Override
        public void succeeded(T value) {
            future.complete(value);
        }

        @Override
        public void failed(Failure failure) {
            future.completeExceptionally(new AssertionError(failure));
        }

        T get() {
            return future.orTimeout(20, TimeUnit.SECONDS).join();
        }
    }

    private static DocumentKey key(int number) {
        return new DocumentKey("t", "d" + number);
    }

    private Reply<PushReply> push(int number) {
        return push(service, number, "a");
    }

    private static Reply<PushReply> push(SyncService service, int number, String content) {
        Reply<PushReply> reply = new Reply<>();
        TextDocument text = new TextDocument("alice");
        text.insert(0, content);
        service.ask(key(number), (hub, outcome) -> hub.push(DocumentKind.TEXT, "alice", text.eventsFrom(0), outcome),
                reply);
        return reply;
    }

    @Test
    void subscribersReceiveEventsWhileManyDocumentsAreOpen() throws Exception {
        List<String> messages = new CopyOnWriteArrayList<>();
        for (int i = 0; i < DOCUMENTS; i++) {
            service.use(key(i), hub -> hub.join("bob", null, new SyncHub.Listener() {
                @Override
                public void told(String text) {
                    if (text.startsWith("{\"type\":\"events\"")) {
                        messages.add(text);
                    }
                }

                @Override
                public void closed(Failure why) {
                    messages.add(why.toString());
                }
            }), failure -> messages.add(failure.toString()));
        }
        List<Reply<PushReply>> replies = new ArrayList<>();
        for (int i = 0; i < DOCUMENTS; i++) {
            replies.add(push(i));
        }
        // Earlier requests are answered first, on the service's thread.
        service.stop(10_000);
        assertThat(replies).allSatisfy(reply -> assertThat(reply.get().changes()).isEqualTo(1));
        assertThat(messages).hasSize(DOCUMENTS);
    }

    @Test
    void pushesDoNotWaitForASlowClientThatIsGone() throws Exception {
        List<String> events = new CopyOnWriteArrayList<>();
        SyncHub.Listener listener = new SyncHub.Listener() {
            @Override
            public void told(String text) {}

            @Override
            public void closed(Failure why) {
                events.add("closed");
            }
        };
        service.join(key(1), "ada", null, listener);
        SyncSubscription leaving = service.join(key(1), "bob", null, listener);
        SyncSubscription invalid = service.join(key(1), "eve", null, listener);
        state(service, 1);
        leaving.slow(true);
        invalid.slow(true);
        service.whenRead(key(1), () -> events.add("pushed"));
        leaving.leave();
        leaving.slow(true);
        assertThat(events).isEmpty();
        invalid.received("not JSON", 0);
        await().untilAsserted(() -> assertThat(events).containsExactly("pushed", "closed"));
        service.stop(10_000);
    }

    private static SyncService with(Journal journal, ResourceLimits limits) {
        return new SyncService(outcomes -> journal, limits, EntryCheck.FORM, Thread::new);
    }

    private static SyncState state(SyncService service, int number) {
        Reply<SyncState> state = new Reply<>();
        service.ask(key(number), SyncHub::state, state);
        return state.get();
    }

    @Test
    void unusedDocumentsAreUnloadedAndReloaded() throws Exception {
        // Memory for two of the texts.
        SyncService small = with(new MemoryJournal(), ResourceLimits.DEFAULT.with(Limit.MAX_IDLE_MEMORY, 2000));
        for (int i = 0; i < 50; i++) {
            push(small, i, "x".repeat(200)).get();
        }
        await().untilAsserted(() -> assertThat(small.loaded()).isLessThanOrEqualTo(2));
        for (int i = 0; i < 50; i++) {
            assertThat(state(small, i).versions()).isEqualTo(Map.of("alice", 200));
        }
        assertThat(small.open()).hasSize(50);
        small.stop(10_000);
    }

    private static HubMember join(SyncService service, DocumentKey key) {
        CompletableFuture<HubMember> member = new CompletableFuture<>();
        service.use(key, hub -> member.complete(hub.join("bob", null, new SyncHub.Listener() {
            @Override
            public void told(String text) {}

            @Override
            public void closed(Failure why) {}
        })), failure -> member.completeExceptionally(new AssertionError(failure)));
        return member.orTimeout(20, TimeUnit.SECONDS).join();
    }

    @Test
    void documentsInUseAreLimitedInMemoryAndLoseNothing() throws Exception {
        // Memory for half of the texts, and half of that for one tenant.
        SyncService small = with(new MemoryJournal(), ResourceLimits.DEFAULT.with(Limit.DOCUMENT_MEMORY, 12_000));
        List<HubMember> members = new ArrayList<>();
        List<String> stored = new ArrayList<>();
        DocumentKey elsewhere = new DocumentKey("other", "d");
        for (int i = 0; i < 25; i++) {
            push(small, i, "x".repeat(200)).get();
        }
        assertThat(small.loaded()).as("unused ones are unloaded").isLessThan(25);
        Failure full = null;
        for (int i = 0; i < 25 && full == null; i++) {
            int number = i;
            CompletableFuture<Failure> result = new CompletableFuture<>();
            small.use(key(i), hub -> {
                members.add(hub.join("bob", null, new SyncHub.Listener() {
                    @Override
                    public void told(String text) {}

                    @Override
                    public void closed(Failure why) {}
                }));
                stored.add("d" + number);
                result.complete(null);
            }, result::complete);
            full = result.orTimeout(20, TimeUnit.SECONDS).join();
        }
        assertThat(full).isNotNull();
        assertThat(full.code()).isEqualTo(503);
        assertThat(full.retryable()).isTrue();
        assertThat(full.retryAfterMillis()).isPositive();
        assertThat(full.message()).contains("the tenant's documents in use take");
        assertThat(stored).hasSizeBetween(5, 20);
        // A push that would make a document in use grow is rejected as well, and can be repeated later.
        Reply<PushReply> rejected = push(small, 0, "more");
        assertThat(rejected.future).failsWithin(20, TimeUnit.SECONDS);
        // Other tenants have their own part.
        HubMember other = join(small, elsewhere);
        for (int i = 0; i < members.size(); i++) {
            HubMember member = members.get(i);
            small.execute(key(i), member::leave);
        }
        small.execute(elsewhere, other::leave);
        await().untilAsserted(() -> assertThat(state(small, 24).versions()).isEqualTo(Map.of("alice", 200)));
        for (int i = 0; i < 25; i++) {
            assertThat(state(small, i).versions()).isEqualTo(Map.of("alice", 200));
        }
        small.stop(10_000);
    }

    @Test
    void documentsAreUnloadedAfterATimeWithoutUse() throws Exception {
        SyncService brief = with(new MemoryJournal(), ResourceLimits.DEFAULT.with(Limit.DOCUMENT_IDLE_TIME, 20));
        push(brief, 1, "text").get();
        await().untilAsserted(() -> assertThat(brief.loaded()).isZero());
        assertThat(state(brief, 1).versions()).isEqualTo(Map.of("alice", 4));
        // Nothing remains of a document that was requested but never written.
        assertThat(state(brief, 2)).isEqualTo(new SyncState(null, List.of(), Map.of()));
        await().untilAsserted(() -> assertThat(brief.open()).containsExactly(key(1)));
        brief.stop(10_000);
    }

    @Test
    void aBusyDocumentDoesNotDelayOthersAndKeepsItsOrder() throws Exception {
        SyncService busy = with(new MemoryJournal(), ResourceLimits.DEFAULT);
        CountDownLatch release = new CountDownLatch(1);
        List<Integer> order = new CopyOnWriteArrayList<>();
        busy.execute(key(0), () -> {
            try {
                assertThat(release.await(20, TimeUnit.SECONDS)).isTrue();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        for (int i = 0; i < 1000; i++) {
            int number = i;
            busy.execute(key(0), () -> order.add(number));
        }
        assertThat(push(busy, 1, "text").get().changes()).isEqualTo(1);
        assertThat(order).isEmpty();
        release.countDown();
        busy.stop(10_000);
        assertThat(order).hasSize(1000).isSorted();
    }

    @Test
    void writersWaitForSlowClients() throws Exception {
        List<String> done = new CopyOnWriteArrayList<>();
        CountDownLatch joined = new CountDownLatch(1);
        service.use(key(1), hub -> {
            hub.join("bob", null, new SyncHub.Listener() {
                @Override
                public void told(String text) {}

                @Override
                public void closed(Failure why) {}
            });
            joined.countDown();
        }, failure -> done.add(failure.toString()));
        assertThat(joined.await(20, TimeUnit.SECONDS)).isTrue();
        service.whenRead(key(1), () -> done.add("immediately"));
        service.slowListener(key(1), true);
        service.slowListener(key(1), true);
        service.whenRead(key(1), () -> done.add("later"));
        service.whenRead(key(2), () -> done.add("another document"));
        service.slowListener(key(1), false);
        assertThat(done).containsExactly("immediately", "another document");
        service.slowListener(key(1), false);
        assertThat(done).containsExactly("immediately", "another document", "later");
        service.stop(10_000);
    }
}
