package dev.thalweg.web.module.internal.local;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.RichChange;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.internal.StoreUser;
import dev.thalweg.sync.internal.Link;
import dev.thalweg.sync.internal.ListEditor;
import dev.thalweg.sync.internal.ListReplica;
import dev.thalweg.sync.internal.Replica;
import dev.thalweg.sync.internal.SigningSuite;
import dev.thalweg.sync.internal.TableEditor;
import dev.thalweg.sync.internal.TableReplica;
import dev.thalweg.sync.internal.TextReplica;
import dev.thalweg.sync.internal.VerifiedReplica;
import dev.thalweg.web.module.internal.DocumentUser;
import dev.thalweg.web.module.internal.JsTokens;
import dev.thalweg.web.module.internal.ServiceOptions;
import dev.thalweg.web.module.internal.js.AbortOption;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.platform.BrowserIds;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSObject;

/** Opens one local-first document of any kind: reads it from its store, and starts its session. */
final class LocalOpening {
    private final DocumentUrl url;
    private final Link.Transport transport;
    private final JSObject options;
    private final StoreUser user;
    private final @Nullable String storeName;
    private final JSObject openFile;
    private final Outcome<Opened> outcome;

    /**
     * An open document.
     *
     * @param members the object for the application, with the contents and the session
     */
    record Opened(JSObject members, JsSession session) {}

    /**
     * Creates an opening.
     *
     * @param url      names the document in its store, and the service that it belongs to
     * @param tokens   those of the transport
     * @param options  with the optional {@code store}, {@code adopt}, {@code key} and {@code signal}
     * @param openFile see {@link TextStore#read}
     */
    LocalOpening(DocumentUrl url, Link.Transport transport, TokenProvider tokens, JSObject options,
            JSObject openFile, Outcome<Opened> outcome) {
        JournalLimits.name(url.documentId());
        storeName = Js.optionalText(Js.member(options, "store"), "store");
        user = tokens instanceof DocumentUser known ? known : StoreUser.ANY;
        this.url = url;
        this.transport = transport;
        this.options = options;
        this.openFile = openFile;
        this.outcome = outcome;
    }

    /** Returns an opening of a document of a service. */
    static LocalOpening atService(JSObject nameOrUrl, JSObject options, JSObject openFile, Outcome<Opened> outcome) {
        DocumentUrl url = DocumentUrl.of(Js.text(nameOrUrl, "name"), ServiceOptions.endpoint(options));
        TokenProvider.Request document = new TokenProvider.Request(url.endpoint().tenant(), url.documentId(), false);
        TokenProvider tokens = JsTokens.ofLocalFirst(options, document);
        return new LocalOpening(url, JsSession.service(url.endpoint().ordererUrl(), tokens, document, options), tokens,
                options, openFile, outcome);
    }

    /** Opens the document as {@code text}, {@code tables}, {@code list}, {@code signed-text} or {@code signed-tables}. */
    void open(String kind) {
        String agent = Replica.newName(new BrowserIds());
        switch (kind) {
            case "text" -> {
                TextReplica replica = new TextReplica(agent);
                open(replica, RichChange::toJson, change -> {},
                        session -> members(kind, new JsText(replica, session)));
            }
            case "tables" -> {
                TableReplica replica = new TableReplica(agent);
                open(kind, replica, new JsTables(new TableEditor(replica.document())));
            }
            case "list" -> {
                ListReplica replica = new ListReplica(agent);
                open(kind, replica, new JsList(new ListEditor(replica.document())));
            }
            case "signed-text" -> openSigned("text", JsSignedReplica::ofText);
            case "signed-tables" -> openSigned("tables", JsSignedReplica::ofTables);
            default -> throw new IllegalArgumentException("unknown kind of document: " + kind);
        }
    }

    private void openSigned(String member, BiFunction<String, SigningSuite, JsSignedReplica> kind) {
        VerifiedReplica.requireName(url.documentId());
        JsSigningKey.forOpening(url.documentId(), options, Outcome.then(outcome, key -> {
            JsSignedReplica signed = kind.apply(url.documentId(), key);
            open(signed.replica, items -> null, items -> {}, session -> {
                signed.connect(session);
                JSObject members = members(member, signed.contents);
                Js.define(members, "replica", signed);
                return members;
            });
        }));
    }

    private <C> void open(String kind, Replica<C> replica, JsEditor<C> contents) {
        open(replica, contents::toJson, contents.editor()::merged, session -> {
            contents.connect(session);
            return members(kind, contents);
        });
    }

    private static JSObject members(String name, Object contents) {
        JSObject members = Js.object();
        Js.define(members, name, contents);
        return members;
    }

    /* The function `members` receives the session before it is started. */
    private <C> void open(Replica<C> replica, Function<C, @Nullable JsonValue> toJson, Consumer<C> merged,
            Function<JsSession, JSObject> members) {
        Consumer<@Nullable TextStore<C>> start = store -> {
            JsSession session = new JsSession(replica, store, new EphemeralStore(replica.agent()), transport,
                    url.documentId(), toJson, merged);
            Opened opened = new Opened(members.apply(session), session);
            Js.define(opened.members, "session", session);
            start(opened);
        };
        if (storeName == null) {
            start.accept(null);
        } else {
            TextStore.read(openFile, storeName, user, url, TextStore.isSet(options, "adopt"), replica,
                    Outcome.<TextStore<C>>then(outcome, start));
        }
    }

    /* A document that is stored can be used before it was fetched, and while the service is unavailable. */
    private void start(Opened opened) {
        JsSession session = opened.session;
        AbortOption abort = new AbortOption(options, reason -> session.end());
        Outcome<Boolean> started = new Outcome<>() {
            @Override
            public void succeeded(Boolean done) {
                abort.end();
                outcome.succeeded(opened);
            }

            @Override
            public void failed(Failure failure) {
                abort.end();
                session.end();
                outcome.failed(failure);
            }
        };
        if (session.isAvailable()) {
            session.start(null);
            started.succeeded(true);
        } else if (!abort.isAborted()) {
            session.start(started);
        }
    }
}
