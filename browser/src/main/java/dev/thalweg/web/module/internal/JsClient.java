package dev.thalweg.web.module.internal;

import dev.thalweg.container.AutomaticSummaries;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.NamedDocuments;
import dev.thalweg.container.internal.summary.FallbackSummaries;
import dev.thalweg.container.internal.versions.DocumentVersions;
import dev.thalweg.container.internal.versions.OpenDraft;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.driver.SummaryVersion;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.web.module.internal.dds.Structures;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.js.JsPromises;
import dev.thalweg.web.module.internal.js.PageEvents;
import dev.thalweg.web.module.internal.js.Plain;
import dev.thalweg.web.module.internal.local.TextStore;
import dev.thalweg.web.module.internal.store.JsStore;
import dev.thalweg.web.module.internal.store.StoredSenders;
import dev.thalweg.web.module.internal.store.TabRecord;
import dev.thalweg.web.platform.BrowserPlatform;
import dev.thalweg.web.platform.internal.BrowserSockets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSPromise;

/** The JavaScript class {@code ThalwegClient}, which opens documents. */
@JSClass(name = "ThalwegClient")
public final class JsClient {
    private static final int MAX_VERSIONS = 100;
    private static final String POINT = "sequenceNumber";

    public final ClientUser user;
    final @Nullable StoredSenders senders;
    private final Platform platform;
    private final JSObject webSocket;
    private final @Nullable ServiceEndpoint endpoint;
    private final Client client;
    private final JSObject summaries;
    /* For documents that are opened without one. */
    private final @Nullable String defaultStore;
    /* Replaces the service at the endpoint, or null. */
    private final @Nullable ServiceFactory memory;
    private final Consumer<JsContainer> opened;
    private final OpenDocuments live = new OpenDocuments();

    /** Creates a client. It sends nothing until a document is attached or loaded. */
    @JSExport
    public JsClient(JSObject options) {
        Errors.install();
        endpoint = ServiceOptions.endpoint(options);
        JSObject given = Js.member(options, "webSocket");
        // A server that only renders pages needs no class, so its lack is reported when a document is opened.
        webSocket = Js.missing(given) ? BrowserSockets.own() : BrowserSockets.required(given);
        platform = BrowserPlatform.create(webSocket);
        user = ClientUser.of(new JsTokens(Js.member(options, "tokenProvider")), options);
        client = client(Js.optionalText(Js.member(options, "mode"), "mode"));
        summaries = Js.member(options, "summaries");
        defaultStore = Js.optionalText(Js.member(options, "store"), "store");
        senders = defaultStore == null ? StoredSenders.ofTab(this, true, user, ServiceOptions.tenant(options))
                : StoredSenders.ofStore(this, user, defaultStore, ServiceOptions.tenant(options));
        memory = null;
        opened = container -> {};
        JsStore.offerListing(this, options, ServiceOptions.tenant(options));
    }

    /** Creates a client of an in-memory service, which is notified of each container. */
    JsClient(ServiceFactory memory, Consumer<JsContainer> opened, Platform platform, JsonObject user,
            JSObject options) {
        this.memory = memory;
        senders = null;
        this.opened = opened;
        this.platform = platform;
        webSocket = Js.undefined();
        endpoint = new ServiceEndpoint("", "", "", "none");
        this.user = ClientUser.of(
                (request, outcome) -> outcome.failed(Failure.permanent(501, "an in-memory service has no accounts")),
                options);
        this.user.required = user.get("id") instanceof JsonString id ? id.value() : null;
        client = client(Js.optionalText(Js.member(options, "mode"), "mode")).granted(user, List.of());
        summaries = Js.member(options, "summaries");
        defaultStore = Js.optionalText(Js.member(options, "store"), "store");
    }

    /** Starts a service for tests. */
    @JSExport
    public static JsInMemory inMemory() {
        Errors.install();
        return new JsInMemory();
    }

    /** Lets another user continue with the stores and the unsent work of this client. */
    @JSExport
    public void continueAs(JSObject userId) {
        user.continueAs(userId);
    }

    /** Opens a document by its id or URL, or creates it. */
    @JSExport
    public JSPromise<Object> open(JSObject id, JSObject schema, JSObject options) {
        return open(id, schema, options, true);
    }

    /** Opens a document by its id or URL, and never creates it. */
    @JSExport
    public JSPromise<Object> openExisting(JSObject id, JSObject schema, JSObject options) {
        return open(id, schema, options, false);
    }

    private JSPromise<Object> open(JSObject id, JSObject schema, JSObject options, boolean creates) {
        JSObject thrown = Js.object();
        return orThrown(thrown, JsPromises.<JsContainer>start(options, outcome -> {
            String name = Js.text(id, "id");
            DocumentUrl url = opensReserved(options) ? new DocumentUrl(endpoint(), name)
                    : DocumentUrl.of(name, endpoint);
            Opening opening = new Opening(schema, options);
            ContainerSchema structures = opening.schema.structures();
            DocumentUser owner = userOf(url.endpoint(), url.documentId(), opening.store, options);
            ContainerServices services = services(url.endpoint(), true, owner);
            JSObject open = JsListeners.function(() -> opening.open(url, services, owner, loaded -> {
                if (creates) {
                    NamedDocuments.open(services, url.documentId(), structures,
                            container -> opening.initialize(container, thrown), loaded);
                } else {
                    Container.load(services, url.documentId(), structures, loaded);
                }
            }, outcome));
            if (senders == null || opening.sends) {
                JsStore.call(open, open);
            } else {
                senders.open(url.documentId(), open, thrown);
            }
        }, container -> container, JsContainer::end));
    }

    /* No id and no parsed JSON has a symbol. */
    @JSBody(params = "options", script = "return !!(options && options[Symbol.for('thalweg.reserved')]);")
    private static native boolean opensReserved(JSObject options);

    /* The failure of an opening has only a message, but the caller gets what its own function has thrown. StoredSenders sets `follow`. */
    @JSBody(params = {"thrown", "promise"}, script = """
            if (thrown.follow) thrown.follow(promise);
            return promise.then(null, function(error) { throw 'value' in thrown ? thrown.value : error; });""")
    private static native JSPromise<Object> orThrown(JSObject thrown, JSPromise<Object> promise);

    /** Creates a document whose id the service chooses. */
    @JSExport
    public JSPromise<Object> create(JSObject schema, JSObject options) {
        return JsPromises.<JsContainer>start(options, outcome -> {
            Opening opening = new Opening(schema, options);
            DocumentUser owner = userOf(endpoint(), "", opening.store, options);
            ContainerServices services = services(endpoint(), true, owner);
            Container container = Container.create(services, opening.schema.structures());
            opening.initialize(container);
            container.attach(Outcome.then(outcome, id -> opening.open(new DocumentUrl(endpoint(), id), services,
                    owner, loaded -> loaded.succeeded(container),
                    Outcome.then(TextStore.releasing(container::dispose, outcome),
                            outcome::succeeded))));
        }, container -> container, JsContainer::end);
    }

    /** A document that is being opened. */
    private final class Opening {
        private final Structures.Schema schema;
        private final JSObject initialize;
        private final @Nullable String store;
        private final boolean undoAll;
        private final boolean sends;
        private final int typingInterval;
        private @Nullable JsContainer created;

        Opening(JSObject schema, JSObject options) {
            this.schema = Js.missing(schema) ? Structures.ROOT : Structures.schema(schema);
            undoAll = truthy(Js.member(options, "undoAll"));
            sends = StoredSenders.isOwn(options);
            typingInterval = TypingInterval.of(options);
            initialize = Js.member(options, "initialize");
            String own = Js.optionalText(Js.member(options, "store"), "store");
            store = own == null ? defaultStore : own;
            if (!Js.missing(initialize)) {
                Js.function(initialize, "initialize");
            }
        }

        void initialize(Container container) {
            JsContainer made = wrap(container, schema);
            created = made;
            if (!Js.missing(initialize)) {
                call(initialize, made.getInitialObjects());
            }
        }

        /** @param thrown gets the member {@code value} if the function throws */
        void initialize(Container container, JSObject thrown) {
            try {
                initialize(container);
            } catch (RuntimeException e) {
                Js.define(thrown, "value", Errors.of(e));
                throw e;
            }
        }

        /** @param online loads or creates the document at the service */
        void open(DocumentUrl url, ContainerServices services, DocumentUser owner, Consumer<Outcome<Container>> online,
                Outcome<JsContainer> outcome) {
            Outcome<JsContainer> opened = Outcome.then(outcome, result -> {
                result.user = owner;
                outcome.succeeded(result);
            });
            if (store != null) {
                JsStore.open(store, owner, url, services, schema.structures(), online,
                        Outcome.then(outcome, stored -> opened.succeeded(end(url, stored.container(), stored))));
            } else if (memory == null && PageEvents.isPage()) {
                TabRecord.Place place = new TabRecord.Place(platform, url.endpoint().tenant(), url.documentId(), owner,
                        sends);
                online.accept(Outcome.then(outcome, loaded -> place.open(loaded, Outcome.then(outcome, record -> {
                    JsContainer result = end(url, record.container(), null);
                    result.tab = record;
                    opened.succeeded(result);
                }))));
            } else {
                online.accept(Outcome.then(outcome, container -> opened.succeeded(end(url, container, null))));
            }
        }

        private JsContainer end(DocumentUrl url, Container container, @Nullable JsStore opened) {
            JsContainer made = created;
            JsContainer result = made != null && made.container() == container ? made : wrap(container, schema);
            live.add(url.endpoint(), container);
            JsStore.assign(opened, result, url.endpoint().tenant());
            result.setTypingInterval(typingInterval);
            return result.recordingEdits(undoAll);
        }
    }

    /** Lists a page of the documents that the user may open. */
    @JSExport
    public JSPromise<Object> documents(JSObject options) {
        return JsPromises.<JsonObject>start(options, outcome -> {
            String after = Js.optionalText(Js.member(options, "after"), "after");
            JSObject limit = Js.member(options, "limit");
            int most = Js.missing(limit) ? 0 : Js.integer(limit, "limit");
            if (most < 1 && !Js.missing(limit)) {
                throw new IllegalArgumentException("limit must be at least 1, was " + most);
            }
            new SocketIoServiceFactory(platform, endpoint(), userOf(endpoint(), "", defaultStore, options))
                    .documents(after == null ? "" : after, most, outcome);
        }, page -> Js.out(page));
    }

    /** Lists earlier versions of a document, latest first. */
    @JSExport
    public JSPromise<Object> versions(JSObject id, JSObject options) {
        return JsPromises.<List<SummaryVersion>>start(options, outcome -> versions(id).list(MAX_VERSIONS, outcome),
                versions -> {
                    List<JsonValue> found = new ArrayList<>();
                    for (SummaryVersion version : versions) {
                        Plain plain = Plain.object().put("id", version.id());
                        if (version.timeMillis() != null) {
                            plain.put("time", version.timeMillis());
                        }
                        if (version.sequenceNumber() != null) {
                            plain.put("sequenceNumber", version.sequenceNumber().doubleValue());
                        }
                        found.add(plain.build());
                    }
                    return result(Js.out(JsonObject.of("versions", new JsonArray(found))));
                });
    }

    /** Opens an earlier version of a document, read-only. */
    @JSExport
    public JSPromise<Object> openVersion(JSObject id, JSObject version, JSObject schema, JSObject options) {
        return JsPromises.<JsContainer>start(options, outcome -> {
            Structures.Schema wanted = Js.missing(schema) ? Structures.ROOT : Structures.schema(schema);
            versions(id).open(Js.text(version, "version"), wanted.structures(),
                    Outcome.then(outcome, container -> outcome.succeeded(wrap(container, wanted))));
        }, container -> container, JsContainer::end);
    }

    /** Copies an earlier version of a document into a new one. */
    @JSExport
    public JSPromise<Object> copy(JSObject id, JSObject version, JSObject newId, JSObject options) {
        return JsPromises.<String>start(options, outcome -> {
            String copy = Js.optionalText(newId, "newId");
            versions(id).copy(Js.text(version, "version"), copy == null ? "" : copy, outcome);
        }, Js::out);
    }

    /** See {@code FullModule.duplicate}. It is no method in JavaScript, so that the smaller module lacks its code. */
    public JSPromise<Object> duplicate(JSObject id, JSObject schema, JSObject options) {
        JSObject thrown = Js.object();
        return orThrown(thrown, JsPromises.<JsonObject>start(options, outcome -> {
            Structures.Schema wanted = new Opening(schema, options).schema;
            String newId = Js.optionalText(Js.member(options, "id"), "id");
            versions(id).duplicate(newId == null ? "" : newId, wanted.structures(), copy -> {
                JsContainer made = wrap(copy, wanted);
                edit(Js.member(options, "edit"), made.getInitialObjects(), made, thrown);
            }, outcome);
        }, result -> Js.out(result)));
    }

    /* What an async function removes after its first pause would be in the copy. */
    @JSBody(params = {"edit", "objects", "container", "thrown"}, script = """
            try {
              var result = edit == null ? null : edit(objects, container);
              if (result && result.then) throw Object.assign(new TypeError('edit must not be async'), {code: 'argument'});
            } catch (error) {
              throw thrown.value = error;
            }""")
    private static native void edit(JSObject edit, JSObject objects, Object container, JSObject thrown);

    /** Opens a point in the history of a document, read-only. */
    @JSExport
    public JSPromise<Object> openAt(JSObject id, JSObject sequenceNumber, JSObject schema, JSObject options) {
        return JsPromises.<JsContainer>start(options, outcome -> {
            Structures.Schema wanted = new Opening(schema, options).schema;
            versions(id).openAt(Js.integer(sequenceNumber, POINT), wanted.structures(),
                    Outcome.then(outcome, container -> outcome.succeeded(wrap(container, wanted))));
        }, container -> container, JsContainer::end);
    }

    /** Opens a private copy of a document, whose edits are sent when it is merged. */
    @JSExport
    public JSPromise<Object> draft(JSObject id, JSObject schema, JSObject options) {
        return JsPromises.<JsContainer>start(options, outcome -> {
            Opening opening = new Opening(schema, options);
            Outcome<OpenDraft> copied = Outcome.then(outcome, copy -> {
                JsDraft made = new JsDraft(copy, platform, opening.schema.typed());
                WorkHooks.install(this, made);
                opened.accept(made);
                if (defaultStore != null) {
                    made.endWith(defaultStore, DocumentUrl.of(Js.text(id, "id"), endpoint));
                }
                outcome.succeeded(made.recordingEdits(opening.undoAll));
            });
            JSObject point = Js.member(options, POINT);
            if (Js.missing(point)) {
                versions(id).draft(opening.schema.structures(), copied);
            } else {
                versions(id).draft(Js.integer(point, POINT), opening.schema.structures(), copied);
            }
        }, container -> container, JsContainer::end);
    }

    /** Lists a page of the editing periods of a document. */
    @JSExport
    public JSPromise<Object> history(JSObject id, JSObject options) {
        return request(HistoryRequest.PERIODS, id, options,
                members("before", Js.member(options, "before"), "limit", Js.member(options, "limit")));
    }

    /** Finds the last point that a document had reached at a time. */
    @JSExport
    public JSPromise<Object> pointAt(JSObject id, JSObject time, JSObject options) {
        return request(HistoryRequest.POINT, id, options, members("time", millis(time), "name", Js.undefined()));
    }

    @JSBody(params = "time", script = "return +time;")
    private static native JSObject millis(JSObject time);

    /** Lists the edits between two points. */
    @JSExport
    public JSPromise<Object> changes(JSObject id, JSObject from, JSObject to, JSObject options) {
        return request(HistoryRequest.CHANGES, id, options, withNode(members("from", from, "to", to), options));
    }

    @JSBody(params = {"members",
        "options"}, script = "if (options && options.node != null) members.node = options.node; return members;")
    private static native JSObject withNode(JSObject members, JSObject options);

    /** Returns the changes of a rich text between two points as HTML. */
    @JSExport
    public JSPromise<Object> changesHtml(JSObject id, JSObject from, JSObject to, JSObject text, JSObject options) {
        return request(HistoryRequest.CHANGES_HTML, id, options, withText(members("from", from, "to", to), text));
    }

    @JSBody(params = {"members", "text"}, script = "members.text = String(text && text.url || text); return members;")
    private static native JSObject withText(JSObject members, JSObject text);

    /** Lists the named versions of a document. */
    @JSExport
    public JSPromise<Object> namedVersions(JSObject id, JSObject options) {
        return request(HistoryRequest.VERSIONS, id, options, Js.object());
    }

    /** Gives a point a name. */
    @JSExport
    public JSPromise<Object> saveVersion(JSObject id, JSObject name, JSObject options) {
        return request(HistoryRequest.SAVE_VERSION, id, options,
                members("name", name, POINT, Js.member(options, POINT)));
    }

    /** Changes the name of a version. */
    @JSExport
    public JSPromise<Object> renameVersion(JSObject id, JSObject version, JSObject name, JSObject options) {
        return request(HistoryRequest.RENAME_VERSION, id, options,
                members(HistoryRequest.VERSION, version, "name", name));
    }

    /** Deletes a named version. */
    @JSExport
    public JSPromise<Object> deleteVersion(JSObject id, JSObject version, JSObject options) {
        return request(HistoryRequest.DELETE_VERSION, id, options,
                members(HistoryRequest.VERSION, version, "name", Js.undefined()));
    }

    /** Erases the history of a document before a point. */
    @JSExport
    public JSPromise<Object> eraseHistory(JSObject id, JSObject options) {
        return request(HistoryRequest.ERASE, id, options,
                members(POINT, Js.member(options, POINT), "name", Js.undefined()));
    }

    /** Gives a document the content that it had at a point. */
    @JSExport
    public JSPromise<Object> restore(JSObject id, JSObject sequenceNumber, JSObject options) {
        return request(HistoryRequest.RESTORE, id, options, withDigest(restored(sequenceNumber, options), options));
    }

    /** Tells what that would do. */
    @JSExport
    public JSPromise<Object> previewRestore(JSObject id, JSObject sequenceNumber, JSObject options) {
        return request(HistoryRequest.PREVIEW_RESTORE, id, options, restored(sequenceNumber, options));
    }

    /** Takes back the changes of some edits. */
    @JSExport
    public JSPromise<Object> revert(JSObject id, JSObject edits, JSObject options) {
        return request(HistoryRequest.REVERT, id, options, withDigest(reverted(edits), options));
    }

    /** Tells what that would do. */
    @JSExport
    public JSPromise<Object> previewRevert(JSObject id, JSObject edits, JSObject options) {
        return request(HistoryRequest.PREVIEW_REVERT, id, options, reverted(edits));
    }

    /* The values of changes can be large, and the service needs only those of texts. */
    @JSBody(params = "edits", script = """
            return JSON.parse(JSON.stringify({ edits: edits }, function(name, value) {
              return this.part && this.position == null && (name == 'before' || name == 'after') ? undefined : value;
            }));""")
    private static native JSObject reverted(JSObject edits);

    private static JSObject restored(JSObject sequenceNumber, JSObject options) {
        return members(POINT, sequenceNumber, "parts", Js.member(options, "parts"));
    }

    @JSBody(params = {"members",
        "options"}, script = "if (options && options.digest) members.digest = options.digest; return members;")
    private static native JSObject withDigest(JSObject members, JSObject options);

    /* The service checks the arguments, so that pages need not download that code. */
    private JSPromise<Object> request(HistoryRequest request, JSObject id, JSObject options, JSObject arguments) {
        return JsPromises.<JsonObject>start(options, outcome -> {
            // A digest in their place must not become a restore that nobody has confirmed.
            Js.requireOptions(options);
            // A write gets a new token, which has the user's present rights.
            DocumentService open = request.reads() ? live.find(DocumentUrl.of(Js.text(id, "id"), endpoint)) : null;
            JsonObject values = (JsonObject) Js.value(arguments, "arguments");
            if (open == null) {
                versions(id).request(request, values, outcome);
            } else {
                DocumentVersions.request(open, request, values, outcome);
            }
        }, response -> result(Js.out(response)));
    }

    /* NaN would become null, which stands for a missing argument. */
    @JSBody(params = {"name", "value", "second", "other"}, script = """
            var members = {};
            if (value != null) members[name] = value !== value ? 'NaN' : value;
            if (other != null) members[second] = other !== other ? 'NaN' : other;
            return members;""")
    private static native JSObject members(String name, JSObject value, String second, JSObject other);

    /* Returns the list, the point or the HTML in a response, and makes dates of times. Values of changes stay as they are. */
    @JSBody(params = "response", script = """
            function dates(item) {
              ['time', 'start'].forEach(function(name) { if (name in item) item[name] = new Date(item[name]); });
              (item.periods || item.versions || item.edits || item.deletedVersions || []).forEach(dates);
            }
            dates(response);
            if ('html' in response) return response.html;
            if (response.summary) return response.sequenceNumber;
            return response.edits || response.versions || (Object.keys(response).length ? response : undefined);""")
    private static native JSObject result(JSObject response);

    private DocumentVersions versions(JSObject id) {
        DocumentUrl url = DocumentUrl.of(Js.text(id, "id"), endpoint);
        return new DocumentVersions(services(url.endpoint()), url.documentId());
    }

    @JSExport
    public JSPromise<Object> createContainer(JSObject schema) {
        return new JSPromise<>((resolve, reject) -> {
            Structures.Schema wanted = Structures.schema(schema);
            Container container = Container.create(services(endpoint()), wanted.structures());
            resolve.accept(wrap(live.add(endpoint(), container), wanted));
        });
    }

    @JSExport
    public JSPromise<Object> getContainer(JSObject id, JSObject schema, JSObject options) {
        Structures.Schema wanted = Structures.schema(schema);
        return JsPromises.<Container>start(options,
                outcome -> Container.load(services(endpoint()), ReservedIds.requireOrdinary(Js.text(id, "id")),
                        wanted.structures(), outcome),
                container -> wrap(live.add(endpoint(), container), wanted), Container::dispose);
    }

    /** For Java programs: calls it without options. */
    public JSPromise<Object> getContainer(JSObject id, JSObject schema) {
        return getContainer(id, schema, Js.undefined());
    }

    private JsContainer wrap(Container container, Structures.Schema schema) {
        JsContainer made = new JsContainer(container, platform, schema.typed());
        JsStore.assign(null, made, endpoint == null ? "" : endpoint.tenant());
        WorkHooks.install(this, made);
        opened.accept(made);
        return made;
    }

    private ServiceEndpoint endpoint() {
        if (endpoint == null) {
            throw new IllegalArgumentException("url must be the address of the service, was undefined");
        }
        return endpoint;
    }

    private ContainerServices services(ServiceEndpoint at) {
        return services(at, false, userOf(at, "", defaultStore, Js.undefined()));
    }

    /** @param store the one whose user the tokens must have */
    private DocumentUser userOf(ServiceEndpoint at, String documentId, @Nullable String store, JSObject options) {
        return user.opening(at.tenant(), documentId, store, options);
    }

    /** Returns whether its documents exist only in this program. */
    boolean isInMemory() {
        return memory != null;
    }

    /** @param summarizes whether documents are summarized unless the client's options say otherwise */
    private ContainerServices services(ServiceEndpoint at, boolean summarizes, TokenProvider tokens) {
        if (memory != null && !at.ordererUrl().isEmpty()) {
            throw new IllegalArgumentException("a client of an in-memory service opens documents by id, not by URL");
        }
        if (memory == null) {
            BrowserSockets.required(webSocket);
        }
        ContainerServices plain = new ContainerServices(
                memory == null ? new SocketIoServiceFactory(platform, at, tokens) : memory,
                platform.timers(), platform.ids(), Structures.types(), ContainerOptions.DEFAULT, client);
        if (!Js.missing(summaries)) {
            return truthy(summaries) ? plain.withSummaries(AutomaticSummaries.DEFAULT) : plain;
        }
        return summarizes && client.interactive() && client.mode() == ConnectionMode.WRITE
                ? plain.withSummaries(FallbackSummaries.DEFAULT) : plain;
    }

    private static Client client(@Nullable String mode) {
        if (mode == null || mode.equals("write")) {
            return ContainerServices.WRITER;
        }
        if (mode.equals("read")) {
            return ContainerServices.READER;
        }
        if (mode.equals("summarizer")) {
            return ContainerServices.SUMMARIZER;
        }
        throw new IllegalArgumentException("mode must be write, read or summarizer, was " + mode);
    }

    @JSBody(params = {"initialize", "objects"}, script = "initialize(objects);")
    private static native void call(JSObject initialize, JSObject objects);

    @JSBody(params = "value", script = "return !!value;")
    public static native boolean truthy(JSObject value);
}
