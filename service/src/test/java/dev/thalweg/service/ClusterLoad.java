package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.MapEvent;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.PostgresStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Clients that edit documents continuously. Each writes numbers to a key of its own, and checks that it receives those of the
 * others completely, once and in order.
 */
final class ClusterLoad implements AutoCloseable {
    private static final Pattern NUMBER = Pattern.compile("(w\\d+):(\\d+);");
    private static final int PER_TURN = 10;
    private final List<ThalwegClient> clients = new ArrayList<>();
    private final List<Copy> copies = new ArrayList<>();
    private final List<String> documents = new ArrayList<>();
    private final Queue<String> faults = new ConcurrentLinkedQueue<>();
    private final AtomicLong operations = new AtomicLong();
    private final Executor pause;
    private volatile boolean ended;

    /** One client's copy of a document. */
    private final class Copy {
        final SharedDocument<SharedMap> document;
        final String key;
        final Map<String, Integer> seen = new HashMap<>();
        private int written;
        volatile long longest;
        volatile int turns;

        Copy(SharedDocument<SharedMap> document, String key) {
            this.document = document;
            this.key = key;
            document.edit(map -> map.subscribe(event -> changed(map, event)));
        }

        private void changed(SharedMap map, MapEvent event) {
            if (event instanceof MapEvent.ValueChanged change && !change.local()
                    && map.get(change.key()) instanceof JsonString text) {
                Matcher matcher = NUMBER.matcher(text.value());
                if (!matcher.matches()) {
                    faults.add("unexpected value " + text);
                    return;
                }
                int number = Integer.parseInt(matcher.group(2));
                Integer before = seen.put(change.key(), number);
                if (before != null && number != before + 1) {
                    faults.add(document.id() + ": " + change.key() + " " + number + " came after " + before);
                }
            }
        }

        /* Synchronized, so that no turn is under way after a call of written(). */
        synchronized void write() {
            if (ended) {
                return;
            }
            for (int i = 0; i < PER_TURN; i++) {
                int number = ++written;
                document.edit(map -> map.set(key, JsonValue.of(key + ":" + number + ";")));
            }
            operations.addAndGet(PER_TURN);
            long start = System.nanoTime();
            var unused = document.synced().whenComplete((done, failure) -> {
                if (failure != null && !ended) {
                    faults.add(document.id() + ": " + key + " was not confirmed: " + failure);
                }
            }).thenRun(() -> {
                longest = Math.max(longest, System.nanoTime() - start);
                turns++;
                if (!ended) {
                    pause.execute(this::write);
                }
            });
        }

        /** Returns the last number, which is final once the load has ended. */
        synchronized int written() {
            return written;
        }
    }

    /**
     * Opens all documents at all addresses and starts to edit.
     *
     * @param name prefix of the documents' ids
     */
    ClusterLoad(List<String> addresses, String name, int count) throws Exception {
        // New processes need a part of the processors' time.
        this(addresses, name, count, "12345", Long.getLong("thalweg.cluster.pause", 50));
    }

    /** @param pauseMillis between the turns of a client in a document */
    ClusterLoad(List<String> addresses, String name, int count, String key, long pauseMillis) throws Exception {
        pause = CompletableFuture.delayedExecutor(pauseMillis, TimeUnit.MILLISECONDS);
        for (int i = 0; i < count; i++) {
            documents.add(name + i);
        }
        for (int i = 0; i < addresses.size(); i++) {
            ThalwegClient client = ThalwegClient.at(addresses.get(i), new InsecureTokenProvider(key, "Ada"));
            clients.add(client);
            for (String id : documents) {
                copies.add(new Copy(client.open(id).get(60, TimeUnit.SECONDS), "w" + i));
            }
        }
        copies.forEach(Copy::write);
    }

    List<ThalwegClient> clients() {
        return clients;
    }

    /** Returns the number of operations so far. */
    long operations() {
        return operations.get();
    }

    /** Starts to measure how long operations wait until they are confirmed. */
    void mark() {
        for (Copy copy : copies) {
            copy.longest = 0;
            copy.turns = 0;
        }
    }

    /** Returns whether each client has sent operations since {@link #mark} that were confirmed. */
    boolean recovered() {
        return copies.stream().allMatch(copy -> copy.turns >= 2);
    }

    /** Returns what has gone wrong so far, and the copies that have not recovered. */
    List<String> problems() {
        List<String> problems = new ArrayList<>(faults);
        copies.stream().filter(copy -> copy.turns < 2)
                .forEach(copy -> problems.add(copy.document.id() + ": " + copy.key + " waits"));
        return problems;
    }

    /** Returns how long an operation has waited at most since {@link #mark}, in milliseconds, of each client. */
    List<Long> waits() {
        return copies.stream().map(copy -> TimeUnit.NANOSECONDS.toMillis(copy.longest)).sorted().toList();
    }

    /** Stops editing and checks that all copies and the stored history have every operation once and in order. */
    void finish(PostgresSettings settings) throws Exception {
        ended = true;
        Map<String, Map<String, Integer>> expected = new HashMap<>();
        for (Copy copy : copies) {
            expected.computeIfAbsent(copy.document.id(), id -> new HashMap<>()).put(copy.key, copy.written());
            copy.document.synced().get(120, TimeUnit.SECONDS);
        }
        assertThat(faults).isEmpty();
        try (PostgresDatabase database = PostgresDatabase.open(settings);
                PostgresStore store = new PostgresStore(database)) {
            for (String id : documents) {
                assertThat(stored(store, new DocumentKey("tinylicious", id))).as(id).isEqualTo(expected.get(id));
            }
        }
    }

    private static Map<String, Integer> stored(PostgresStore store, DocumentKey key) throws Exception {
        Map<String, Integer> numbers = new HashMap<>();
        int at = 0;
        List<LoggedMessage> page;
        do {
            page = store.messages(key, at, Integer.MAX_VALUE, 5000);
            for (LoggedMessage message : page) {
                assertThat(message.sequenceNumber()).isEqualTo(++at);
                Matcher matcher = NUMBER.matcher(message.json());
                while (matcher.find()) {
                    int number = Integer.parseInt(matcher.group(2));
                    assertThat(number).as(message.json())
                            .isEqualTo(numbers.getOrDefault(matcher.group(1), 0) + 1);
                    numbers.put(matcher.group(1), number);
                }
            }
        } while (!page.isEmpty());
        return numbers;
    }

    @Override
    public void close() {
        ended = true;
        clients.forEach(ThalwegClient::close);
    }
}
