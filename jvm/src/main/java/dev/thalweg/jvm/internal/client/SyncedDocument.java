package dev.thalweg.jvm.internal.client;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.jvm.EditOutcome;
import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.internal.LocalFirstService;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.jvm.internal.platform.ClientThread;
import dev.thalweg.jvm.internal.platform.Keeper;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.Reading;
import dev.thalweg.sync.internal.Link;
import dev.thalweg.sync.internal.OpenDocument;
import dev.thalweg.sync.internal.ServiceLink;
import dev.thalweg.sync.internal.StoredDocument;
import dev.thalweg.undo.UndoOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A local-first document: stored on the device if it has a store, and exchanged with a service whenever it is connected.
 *
 * @param <T> the value that the application uses
 * @param <C> the type of a change
 */
final class SyncedDocument<T, C> extends AbstractDocument<T> {
    private final LocalContents<T, C> contents;
    private final Keeper.OfReplica keeper;
    private final @Nullable StoredDocument<C> stored;
    private final OpenDocument<C> open;
    private final Link session;
    private final EphemeralStore ephemeral;
    private final Map<String, List<Value<?>>> values = new HashMap<>();
    private final Tickets tokens;
    private @Nullable Outcome<SharedDocument<T>> opening;
    /* Whether a call of edit is running, whose edits are stored and sent together. */
    private boolean applying;
    /* The attempts to reach the service that have failed during the opening. */
    private int failures;
    /** Remembers the latest token, which names the user. */
    private static final class Tickets implements TokenProvider {
        private final TokenProvider provider;
        private String user = "";

        Tickets(TokenProvider provider) {
            this.provider = provider;
        }

        @Override
        public void token(Request request, Outcome<String> outcome) {
            provider.token(request, Outcome.then(outcome, token -> {
                JsonObject claims = Tokens.claims(token);
                if (claims != null && claims.get("user") instanceof JsonObject described
                        && described.get("name") instanceof JsonString name) {
                    user = name.value();
                }
                outcome.succeeded(token);
            }));
        }
    }

    /** @param stored null for a document in memory */
    SyncedDocument(ClientThread platform, DocumentUrl url, ClientSettings settings, LocalContents<T, C> contents,
            Keeper.OfReplica keeper, @Nullable StoredDocument<C> stored, Runnable onEnd) {
        super(platform, url.documentId(), contents.value(), keeper, onEnd);
        this.contents = contents;
        this.keeper = keeper;
        this.stored = stored;
        tokens = new Tickets(keeper.tokens(settings.tokens()));
        Link.Transport transport;
        if (settings.service() instanceof LocalFirstService service) {
            tokens.user = service.userName();
            transport = service.transport(url.documentId());
        } else {
            transport = ServiceLink.transport(platform.platform(), url.endpoint().ordererUrl(), tokens,
                    new TokenProvider.Request(url.endpoint().tenant(), url.documentId(), false));
        }
        ephemeral = new EphemeralStore(contents.replica().agent());
        open = new OpenDocument<>(contents.replica(), stored, ephemeral, transport, new Changes());
        session = open.link();
        contents.attach(platform.strict().timers()::requireThread, open::allowsEdits, () -> {
            if (!applying) {
                edited();
            }
        });
    }

    /**
     * Starts to synchronize and reports when the document can be used. Without a connection, that is possible only with a
     * store, because edits would be lost otherwise.
     */
    void start(Outcome<SharedDocument<T>> outcome) {
        opening = outcome;
        keeper.follow(() -> stored == null ? open.isDirty() : !ended() && stored.loss() != null);
        open.attachStore();
        session.start();
        if (open.isAvailable()) {
            opened(null);
        }
    }

    private void opened(@Nullable Failure failure) {
        Outcome<SharedDocument<T>> outcome = opening;
        opening = null;
        if (outcome != null && failure != null) {
            outcome.failed(failure);
        } else if (outcome != null) {
            outcome.succeeded(this);
        }
    }

    /* The document ends when the store has finished, so that it can be opened again at once. */
    @Override
    void abort(Failure failure) {
        session.dispose(failure);
        whenStored(() -> {
            keepReadable(failure);
            opened(failure);
            end(failure);
        });
    }

    /** Receives what others did, and what happens in the store. */
    private final class Changes implements OpenDocument.Listener<C> {
        @Override
        public void changed(C change) {
            SyncedDocument.this.changed();
            contents.merged(change);
        }

        @Override
        public void storeFailed(Failure failure) {
            reportStoreFailure(failure);
        }

        @Override
        public void ended(Failure failure) {
            abort(failure);
        }

        @Override
        public void present(List<EphemeralChange> changes) {
            for (EphemeralChange change : changes) {
                values.getOrDefault(change.namespace(), List.of()).forEach(AbstractPresence::changed);
            }
        }

        @Override
        public void readOnlyChanged(boolean readOnly) {
            SyncedDocument.this.readOnlyChanged(readOnly);
        }

        @Override
        public void synced() {
            opened(null);
        }

        @Override
        public void failed(Failure failure) {
            if (!failure.retryable()) {
                abort(failure);
            } else if (opening != null && stored != null) {
                SafeLog.of(SharedDocument.class).log(System.Logger.Level.WARNING,
                        "{0} is opened without its service: {1}", name(), failure.message());
                opened(null);
            } else if (opening != null && ++failures >= ContainerOptions.DEFAULT.loadAttempts()) {
                abort(failure);
            }
        }
    }

    @Override
    void apply(Consumer<? super T> edits) {
        var _ = step(() -> {
            // Events cannot be taken out of a replica, so their reverse leaves together with them.
            Runnable rollBack = contents.savepoint();
            try {
                edits.accept(value());
            } catch (Throwable e) {
                try {
                    rollBack.run();
                } catch (RuntimeException ofListener) {
                    SafeLog.of(SharedDocument.class).log(System.Logger.Level.ERROR,
                            "a listener of " + name() + " failed", ofListener);
                }
                throw e;
            }
            return true;
        });
    }

    @Override
    void submit(Consumer<? super T> edits, PendingAnswer<EditOutcome> answer) {
        apply(edits);
        answer.onFailure = this::syncFailed;
        open.whenSynced(Outcome.then(answer, report -> answer.succeeded(new EditOutcome.Saved())));
    }

    @Override
    boolean isEditing() {
        return applying;
    }

    /* Runs edits that are undone, stored and sent together, and returns their result. */
    private boolean step(BooleanSupplier edits) {
        if (applying) {
            // The outer call can still fail, and must not have sent anything then.
            return edits.getAsBoolean();
        }
        int before = contents.replica().size();
        checkAfterTurn();
        applying = true;
        try {
            contents.stopCapturing();
            return edits.getAsBoolean();
        } finally {
            applying = false;
            contents.stopCapturing();
            if (contents.replica().size() > before) {
                edited();
            }
        }
    }

    private void edited() {
        keeper.edited();
        open.edited();
        changed();
    }

    @Override
    void whenSynced(PendingAnswer<@Nullable Void> answer) {
        open.whenSynced(Outcome.then(answer, report -> answer.succeeded(null)));
    }

    @Override
    void whenStored(Runnable done) {
        if (stored == null) {
            done.run();
        } else {
            stored.whenStored(DeviceStore.always(done));
        }
    }

    @Override
    @Nullable
    StoredDocument<C> store() {
        return stored;
    }

    @Override
    void setConnected(boolean connected) {
        if (connected) {
            session.start();
        } else {
            session.stop();
        }
    }

    @Override
    ConnectionState state() {
        return switch (session.state()) {
            case OFFLINE -> ConnectionState.DISCONNECTED;
            case CONNECTING -> ConnectionState.CONNECTING;
            case ONLINE -> ConnectionState.CONNECTED;
            case CLOSED -> ConnectionState.CLOSED;
        };
    }

    @Override
    boolean hasStore() {
        return stored != null;
    }

    @Override
    boolean hasPendingEdits() {
        return open.isDirty();
    }

    @Override
    boolean rejectsEdits() {
        return !open.allowsEdits();
    }

    @Override
    boolean canRevert(boolean redo) {
        return contents.canRevert(redo);
    }

    @Override
    void setUndoStep(boolean open) {
        if (open) {
            contents.steps().beginUndoStep();
        } else {
            contents.steps().endUndoStep();
        }
    }

    @Override
    void offStack(Runnable edits) {
        contents.steps().editWithoutUndo(edits);
    }

    @Override
    UndoOutcome revert(boolean redo) {
        if (!contents.canRevert(redo)) {
            setUndoStep(false);
            return UndoOutcome.NOTHING;
        }
        return step(() -> contents.revert(redo)) ? new UndoOutcome(1, List.of())
                : new UndoOutcome(0, List.of(new UndoOutcome.Skipped(id(), "content", UndoOutcome.Reason.OVERWRITTEN)));
    }

    @Override
    <V> PresenceValue<V> openPresence(String name, Codec<V> codec) {
        Value<V> value = new Value<>(name, codec);
        values.computeIfAbsent(name, any -> new ArrayList<>()).add(value);
        return value;
    }

    @Override
    public void release() {
        session.dispose(Failure.permanent(0, name() + " was closed"));
        keeper.release();
    }

    /** Under the client's own key in a namespace: {@code {"name": …, "value": …}}. */
    private final class Value<V> extends AbstractPresence<V> {
        private final String namespace;
        private final Codec<V> codec;

        Value(String namespace, Codec<V> codec) {
            super(SyncedDocument.this);
            this.namespace = namespace;
            this.codec = codec;
        }

        @Override
        void write(V value) {
            session.set(namespace, ephemeral.peer(), JsonObject.builder()
                    .put("name", tokens.user.isEmpty() ? ephemeral.peer() : tokens.user)
                    .put("value", codec.encode(value)).build());
        }

        @Override
        void erase() {
            session.remove(namespace, ephemeral.peer());
        }

        @Override
        List<Other<V>> remote() {
            List<Other<V>> others = new ArrayList<>();
            for (Map.Entry<String, EphemeralEntry> entry : ephemeral.getAll(namespace).entrySet()) {
                if (!entry.getKey().equals(ephemeral.peer()) && entry.getValue().value() instanceof JsonObject shown
                        && shown.get("name") instanceof JsonString name
                        && codec.read(shown.get("value")) instanceof Reading.Decoded<V> value) {
                    others.add(new Other<>(entry.getKey(), name.value(), value.value()));
                }
            }
            return others;
        }
    }
}
