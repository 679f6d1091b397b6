package dev.thalweg.jvm;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.driver.DocumentUrl;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.Tokens;
import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.RichChange;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextHistory;
import dev.thalweg.eventgraph.TextUndoManager;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.Reading;
import dev.thalweg.sync.SyncClient;
import dev.thalweg.sync.SyncDocument;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.SyncSession;
import dev.thalweg.sync.internal.StoredText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A local-first text: stored on the device if it has a store, and exchanged with a service whenever it is connected. */
final class SyncedText extends SharedDocument<RichText> {
    private final TextUndoManager undo;
    private final @Nullable StoredText stored;
    private final SyncSession<RichChange> session;
    private final EphemeralStore ephemeral;
    private final Map<String, List<Value<?>>> values = new HashMap<>();
    private final Tickets tokens;
    private @Nullable Outcome<SharedDocument<RichText>> opening;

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

    /** @param stored null for a text in memory */
    SyncedText(JvmPlatform platform, DocumentUrl url, TokenProvider provider, @Nullable StoredText stored,
            Runnable onEnd) {
        super(platform, url.documentId(), new RichText(new TextHistory(stored != null ? stored.document()
                : new TextDocument(StoredText.replicaName(platform.platform().ids())))), onEnd);
        RichText text = value();
        this.stored = stored;
        text.checkEdits(platform.strict().timers()::requireThread);
        undo = new TextUndoManager(text);
        tokens = new Tickets(provider);
        ephemeral = new EphemeralStore(text.agent());
        session = new SyncSession<>(platform.platform(), url.endpoint().ordererUrl(), tokens,
                new TokenProvider.Request(url.endpoint().tenant(), url.documentId(), false), SyncDocument.of(text),
                ephemeral, SyncLimits.DEFAULT, new Changes());
        text.host().readOnly = () -> !session.allowsEdits();
    }

    /**
     * Starts to synchronize and reports when the text can be used. Without a connection, that is possible only with a
     * store, because edits would be lost otherwise.
     */
    void start(Outcome<SharedDocument<RichText>> outcome) {
        opening = outcome;
        if (stored != null) {
            stored.attach(value(), session, new Storage());
        }
        session.start();
        if (stored != null && stored.isAvailable()) {
            opened(null);
        }
    }

    private void opened(@Nullable Failure failure) {
        Outcome<SharedDocument<RichText>> outcome = opening;
        opening = null;
        if (outcome != null && failure != null) {
            outcome.failed(failure);
        } else if (outcome != null) {
            outcome.succeeded(this);
        }
    }

    /* The text ends when the store has finished, so that it can be opened again at once. */
    private void fail(Failure failure) {
        session.dispose(failure);
        whenStored(() -> {
            keepReadable(failure);
            opened(failure);
            end(failure);
        });
    }

    /** Receives what happens in the store. */
    private final class Storage implements StoredText.Listener {
        @Override
        public void changed(RichChange change) {
            SyncedText.this.changed();
        }

        @Override
        public void storeFailed(Failure failure) {
            reportStoreFailure(failure);
        }

        @Override
        public void ended(Failure failure) {
            fail(failure);
        }
    }

    /** Receives what others did. */
    private final class Changes implements SyncSession.Listener<RichChange> {
        @Override
        public void changed(RichChange changes) {
            if (stored != null) {
                stored.changed();
            }
            SyncedText.this.changed();
        }

        @Override
        public void present(List<EphemeralChange> changes) {
            for (EphemeralChange change : changes) {
                values.getOrDefault(change.namespace(), List.of()).forEach(PresenceValue::changed);
            }
        }

        @Override
        public void synced() {
            if (stored != null) {
                stored.exchanged();
            }
            opened(null);
        }

        @Override
        public void failed(Failure failure) {
            if (!failure.retryable()) {
                if (stored != null) {
                    stored.failed(failure);
                }
                fail(failure);
            } else if (stored != null) {
                opened(null);
            }
        }
    }

    @Override
    void apply(Consumer<? super RichText> edits) {
        int before = value().graph().size();
        try {
            edits.accept(value());
        } finally {
            undo.stopCapturing();
            if (value().graph().size() > before) {
                edited();
            }
        }
    }

    private void edited() {
        if (stored != null) {
            stored.changed();
        }
        session.send();
        changed();
    }

    @Override
    void whenSynced(Answer<@Nullable Void> answer) {
        Outcome<SyncClient.SyncReport> outcome = Outcome.then(answer, report -> answer.succeeded(null));
        if (stored == null) {
            session.whenSynced(outcome);
        } else {
            stored.whenSynced(session, outcome);
        }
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
    StoredText store() {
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
    boolean hasPendingEdits() {
        return stored == null ? session.acknowledgedEvents() < value().graph().size() : stored.isDirty();
    }

    @Override
    boolean rejectsEdits() {
        return !session.allowsEdits();
    }

    @Override
    boolean revert(boolean redo) {
        int before = value().graph().size();
        var unused = redo ? value().redo(undo) : value().undo(undo);
        if (value().graph().size() == before) {
            return false;
        }
        edited();
        return true;
    }

    @Override
    <V> PresenceValue<V> openPresence(String name, Codec<V> codec) {
        Value<V> value = new Value<>(name, codec);
        values.computeIfAbsent(name, any -> new ArrayList<>()).add(value);
        return value;
    }

    @Override
    void release() {
        session.dispose(Failure.permanent(0, name() + " was closed"));
        if (stored != null) {
            stored.close(() -> {});
        }
    }

    /** Under the client's own key in a namespace: {@code {"name": …, "value": …}}. */
    private final class Value<V> extends PresenceValue<V> {
        private final String namespace;
        private final Codec<V> codec;

        Value(String namespace, Codec<V> codec) {
            super(SyncedText.this);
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
