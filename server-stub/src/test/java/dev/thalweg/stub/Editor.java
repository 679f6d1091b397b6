package dev.thalweg.stub;

import dev.thalweg.driver.internal.InsecureTokens;
import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.platform.Failure;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.SyncSession;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A client that edits a local-first document on a thread of its own.
 *
 * @param <D> the document
 * @param <C> its changes
 */
final class Editor<D extends EventDocument<C>, C> implements AutoCloseable, SyncSession.Listener<C> {
    private static final JsonObject USER = JsonObject.builder().put("id", "u").put("name", "u").build();

    private final JvmPlatform machine = new JvmPlatform();
    private final D document;
    private final EphemeralStore presence;
    private final SyncSession<C> session;
    private final AtomicInteger synced = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private final List<String> refusals = new CopyOnWriteArrayList<>();
    private final List<C> changes = new CopyOnWriteArrayList<>();

    /** An edit of the document. */
    @FunctionalInterface
    interface Edit<D> {
        void to(D document);
    }

    /** A read access to the document. */
    @FunctionalInterface
    interface Question<D, T> {
        T of(D document);
    }

    /**
     * Connects a document to a service.
     *
     * @param name of the document on the service
     */
    Editor(D document, String name, String base) {
        this.document = document;
        presence = new EphemeralStore(document.agent());
        session = new SyncSession<>(machine.platform(), base,
                () -> new InsecureTokens("12345", USER).sign("tinylicious", name, System.currentTimeMillis()),
                document, presence, SyncLimits.DEFAULT, this);
        var unused = machine.run(session::start);
    }

    private <T> T on(Callable<T> task) throws Exception {
        return machine.call(task).get(60, TimeUnit.SECONDS);
    }

    private void run(Runnable task) throws Exception {
        machine.run(task).get(60, TimeUnit.SECONDS);
    }

    void edit(Edit<D> edit) throws Exception {
        run(() -> {
            edit.to(document);
            session.send();
        });
    }

    <T> T read(Question<D, T> question) throws Exception {
        return on(() -> question.of(document));
    }

    void start() throws Exception {
        run(session::start);
    }

    void stop() throws Exception {
        run(session::stop);
    }

    /** Sets a presence value of this client. */
    void setPresence(String namespace, JsonValue value) throws Exception {
        run(() -> session.set(namespace, document.agent(), value));
    }

    /** Returns whether a client has set a presence value. */
    boolean hasPresence(String namespace, String key) throws Exception {
        return on(() -> presence.getAll(namespace).containsKey(key));
    }

    /** Returns how often the document was synchronized with its service. */
    int timesSynced() {
        return synced.get();
    }

    int failures() {
        return failures.get();
    }

    /** Returns the messages of permanent errors. */
    List<String> refusals() {
        return refusals;
    }

    /** Returns the changes made by merges, in order. */
    List<C> changes() {
        return changes;
    }

    @Override
    public void changed(C change) {
        changes.add(change);
    }

    @Override
    public void present(List<EphemeralChange> present) {}

    @Override
    public void synced() {
        synced.incrementAndGet();
    }

    @Override
    public void failed(Failure failure) {
        failures.incrementAndGet();
        if (!failure.retryable()) {
            refusals.add(failure.message());
        }
    }

    @Override
    public void close() {
        machine.close();
    }
}
