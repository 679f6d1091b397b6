package dev.thalweg.server.internal.http.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.history.internal.HistorySource;
import dev.thalweg.history.internal.Periods;
import dev.thalweg.history.internal.ScannedRange;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.RawJson;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.ServerStore;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Compares the pages of periods that use the cache with those that read the whole log. */
class ScannedBlocksTest {
    private static final DocumentType<SharedCounter> TYPE = DocumentType
            .of(parts -> parts.object("votes", SharedCounter.TYPE));
    private static final DocumentKey KEY = new DocumentKey("tinylicious", "poll");
    private static final JsonObject FIRST_PAGE = JsonObject.of("limit", JsonValue.of(20));

    private final MemoryStore store = new MemoryStore();
    private final ThalwegServer server;
    private final ThalwegClient ada;
    private final ThalwegClient bob;
    private final ScannedRange.Cache cache = new ScannedBlocks().of(KEY);
    private int messagesRead;
    /* What the joins in the log say instead of "ada", as after she has been replaced. */
    private String replacement = "ada";

    ScannedBlocksTest() throws Exception {
        server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0).withEventLoops(1), store);
        ada = client("ada");
        bob = client("bob");
    }

    private ThalwegClient client(String user) {
        return ThalwegClient.at(ServiceEndpoint.at(server.address(), "tinylicious"),
                new TokenIssuer("tinylicious", "12345").provider(JsonObject.of("id", JsonValue.of(user)),
                        List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE)));
    }

    @AfterEach
    void close() throws Exception {
        ada.close();
        bob.close();
        server.close();
    }

    private static void vote(SharedDocument<SharedCounter> poll, int times) {
        for (int i = 0; i < times; i++) {
            poll.edit(votes -> votes.increment(1));
            poll.synced().join();
        }
    }

    @SuppressWarnings("unchecked")
    private HistorySource<StoreException> source(int permitted) throws StoreException {
        StoredHistory stored = new StoredHistory(store, KEY, store.header(KEY),
                new SummaryChains(ServerStore.of(store)), permitted);
        return (HistorySource<StoreException>) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {HistorySource.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(stored, arguments);
                    return List.of("messages", "joins").contains(method.getName())
                            ? ((List<SequencedMessage>) result).stream().map(this::read).toList() : result;
                });
    }

    private SequencedMessage read(SequencedMessage message) {
        messagesRead++;
        return message.data() == null ? message
                : new SequencedMessage(message.clientId(), message.sequenceNumber(), message.minimumSequenceNumber(),
                        message.clientSequenceNumber(), message.referenceSequenceNumber(), message.type(),
                        message.contents(), message.metadata(), message.compression(),
                        new RawJson(message.data().text().replace("ada\\\"", replacement + "\\\"")),
                        message.timestamp());
    }

    private JsonObject page(JsonObject arguments, int permitted) throws Exception {
        HistorySource<StoreException> source = source(permitted);
        JsonObject whole = Periods.answer(source, ScannedRange.Cache.NONE, arguments);
        messagesRead = 0;
        assertThat(Periods.answer(source, cache, arguments)).as("%s from %d", arguments, permitted).isEqualTo(whole);
        return whole;
    }

    @Test
    void pagesFollowEditsVersionsAndLimits() throws Exception {
        Random random = new Random(1);
        List<SharedDocument<SharedCounter>> polls = List.of(ada.open("poll", TYPE).join(),
                bob.open("poll", TYPE).join());
        for (int step = 0; step < 60; step++) {
            SharedDocument<SharedCounter> poll = polls.get(random.nextInt(2));
            vote(poll, 1 + random.nextInt(70));
            int point = 1 + random.nextInt(poll.sequenceNumber());
            switch (random.nextInt(6)) {
                case 0 -> ada.saveVersion("poll", "Round " + step, point).join();
                case 1 -> bob.restore("poll", point).join();
                case 2 -> page(FIRST_PAGE.with("before", JsonValue.of(point)), 0);
                case 3 -> page(FIRST_PAGE, point);
                default -> page(JsonObject.of("limit", JsonValue.of(1 + random.nextInt(4))), 0);
            }
            page(FIRST_PAGE, 0);
        }
        assertThat(polls.getFirst().sequenceNumber()).isGreaterThan(2 * Periods.BLOCK);
    }

    @Test
    void aRepeatedRequestReadsFewMessagesAndHasThePresentUsers() throws Exception {
        SharedDocument<SharedCounter> poll = ada.open("poll", TYPE).join();
        vote(poll, Periods.BLOCK + 300);
        page(FIRST_PAGE, 0);
        vote(poll, 2);
        replacement = "former";
        assertThat(page(FIRST_PAGE, 0).array("periods").values().getFirst().toJson()).contains("former");
        assertThat(messagesRead).isLessThan(20);
    }

    @Test
    void anotherHistoryIsReadAgain() throws Exception {
        try (var poll = ada.open("poll", TYPE).join()) {
            vote(poll, 5);
        }
        page(FIRST_PAGE, 0);
        ada.delete("poll").join();
        vote(bob.open("poll", TYPE).join(), 20);
        assertThat(page(FIRST_PAGE, 0).toJson()).contains("bob").doesNotContain("ada");
    }
}
