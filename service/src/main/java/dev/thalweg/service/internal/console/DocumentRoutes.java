package dev.thalweg.service.internal.console;

import static dev.thalweg.server.internal.http.route.Permission.TENANT_ADMIN;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.internal.DocumentIndex;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.http.history.History;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.service.internal.accounts.AccountException;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.service.internal.copy.StoredDocument;
import dev.thalweg.storage.GitCommit;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The routes of one document: contents, history, operations, summaries, clients, deletion. */
final class DocumentRoutes {
    private static final System.Logger LOG = SafeLog.of(DocumentRoutes.class);
    private static final int DISCONNECT_SECONDS = 10;
    private static final int HISTORY_SECONDS = 25;
    private static final int SUMMARIES = 200;
    private static final int DELETE_SECONDS = 25;

    private final Accounts accounts;
    private final ManagedStore store;
    private final OpenDocuments opened;
    private final Connections connections;
    private volatile @Nullable ThalwegServer server;

    DocumentRoutes(Accounts accounts, ManagedStore store, OpenDocuments opened, Connections connections) {
        this.accounts = accounts;
        this.connections = connections;
        this.store = store;
        this.opened = opened;
    }

    /** Called when the service has started. */
    void use(ThalwegServer started) {
        server = started;
    }

    void addTo(RouteTable<ConsoleCall.Handler> table) {
        String document = "/documents/{tenant}/{document}";
        table.add("GET", document, TENANT_ADMIN, call -> details(call.document()))
                .addAudited("DELETE", document, TENANT_ADMIN, call -> delete(call.document()))
                .addAudited("DELETE", "/local-first/{tenant}/{document}", TENANT_ADMIN,
                        call -> deleteLocalFirst(call.document()))
                .addAudited("DELETE", document + "/clients/{client}", TENANT_ADMIN, this::disconnect)
                .add("GET", document + "/contents", TENANT_ADMIN, this::current)
                .add("GET", document + "/operations", TENANT_ADMIN,
                        call -> operations(call.request(), call.document(), whole(call)))
                .add("GET", document + "/history", TENANT_ADMIN,
                        call -> history(call, HistoryRequest.PERIODS, "before"))
                .add("GET", document + "/history/changes", TENANT_ADMIN,
                        call -> history(call, HistoryRequest.CHANGES, "from", "to"))
                .add("GET", document + "/summaries", TENANT_ADMIN, call -> summaries(call.document()))
                .add("GET", document + "/summaries/{summary}", TENANT_ADMIN, this::summary);
    }

    private DocumentStore.Header existing(DocumentKey document) throws AccountException, StoreException {
        DocumentStore.Header header = store.header(document);
        if (header == null) {
            throw new AccountException(404, "There is no document '" + document.documentId() + "'");
        }
        return header;
    }

    private Response details(DocumentKey document)
            throws AccountException, ProtocolException, SQLException, StoreException {
        DocumentStore.Header header = existing(document);
        return Response.json(200, connections.of(document).with("created", JsonValue.of(header.created()))
                .with("sequenceNumber", JsonValue.of(header.headSequenceNumber())));
    }

    private Response disconnect(ConsoleCall call) throws AccountException, ProtocolException, SQLException {
        connections.close(call.document(), call.match().parameter("client"));
        return Response.json(200, JsonObject.EMPTY);
    }

    private Response current(ConsoleCall call) throws AccountException, ProtocolException, StoreException {
        DocumentStore.Header header = existing(call.document());
        return ConsoleRoutes.number(call.request(), "known", -1) == header.headSequenceNumber()
                ? Response.json(200, JsonObject.of("sequenceNumber", JsonValue.of(header.headSequenceNumber())))
                : Response.json(200, contents(call.document(), header, whole(call)));
    }

    /** Returns whether a request asks for long values without a cut. */
    static boolean whole(ConsoleCall call) {
        return "true".equals(call.request().query().get("whole"));
    }

    private Response summary(ConsoleCall call) throws AccountException, ProtocolException, StoreException {
        DocumentKey document = call.document();
        String id = call.match().parameter("summary");
        existing(document);
        if (!(store.object(document, id) instanceof GitCommit)) {
            throw new AccountException(404, "There is no summary '" + id + "'");
        }
        try (StoredDocument then = StoredDocument.summary(store, document, id)) {
            return Response.json(200, Contents.of(then, whole(call)));
        }
    }

    private Response delete(DocumentKey document) throws AccountException, SQLException, StoreException {
        existing(document);
        // First, so that a repetition finds the shared document, and last, because one may be created meanwhile.
        deleteBeside(document);
        closeAndDelete(document);
        deleteBeside(document);
        accounts.documentDeleted(document.tenantId(), document.documentId());
        return Response.json(200, JsonObject.EMPTY);
    }

    private void deleteBeside(DocumentKey shared) throws AccountException, StoreException {
        for (DocumentKey document : DocumentIndex.beside(store, shared)) {
            if (store.header(document) != null) {
                closeAndDelete(document);
            }
        }
    }

    private void closeAndDelete(DocumentKey document) throws AccountException, StoreException {
        disconnect(document);
        store.delete(document);
        // A client that has connected meanwhile would keep the document in memory, even after its id is used again.
        disconnect(document);
        opened.close(document);
    }

    private ThalwegServer running() throws AccountException {
        ThalwegServer running = server;
        if (running == null) {
            throw new AccountException(503, "The service is starting; try again", 1);
        }
        return running;
    }

    /* Responds as the route for clients does, and shares its threads, so that it delays no editor either. */
    private Response history(ConsoleCall call, HistoryRequest request, String... parameters)
            throws AccountException, ProtocolException, StoreException {
        DocumentKey key = call.document();
        JsonObject.Builder arguments = JsonObject.builder();
        for (String name : parameters) {
            if (call.request().query().containsKey(name)) {
                arguments.put(name, ConsoleRoutes.number(call.request(), name, 0));
            }
        }
        History history = ServerAccess.history(running());
        TokenClaims reader = new TokenClaims(key.documentId(), key.tenantId(), List.of(Scopes.READ), JsonObject.EMPTY,
                0,
                1);
        FutureTask<JsonObject> answer = new FutureTask<>(() -> history.answer(request, key, reader, arguments.build()));
        history.threads(key.tenantId()).execute(answer);
        try {
            return Response.json(200, answer.get(HISTORY_SECONDS, TimeUnit.SECONDS));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Refusal refusal) {
                throw new AccountException(refusal.status(), String.valueOf(refusal.getMessage()));
            }
            if (e.getCause() instanceof ProtocolException invalid) {
                throw invalid;
            }
            throw new StoreException("cannot read the history of " + key, e);
        } catch (TimeoutException e) {
            answer.cancel(false);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new AccountException(503, "The history was not read within " + HISTORY_SECONDS + " s; try again", 1);
    }

    private Response deleteLocalFirst(DocumentKey document) throws AccountException {
        try {
            if (!running().deleteLocalFirst(document).get(DELETE_SECONDS, TimeUnit.SECONDS)) {
                throw new AccountException(404, "There is no document '" + document.documentId() + "'");
            }
            return Response.json(200, JsonObject.EMPTY);
        } catch (IllegalArgumentException e) {
            throw new AccountException(400, "No document can have this name: " + e.getMessage());
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.WARNING, "{0} may not have been deleted: {1}", document, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new AccountException(503, "The document may not have been deleted; try again", 1);
    }

    /* Otherwise the next edit of a client would be an error of the store. */
    private void disconnect(DocumentKey document) {
        ThalwegServer running = server;
        if (running != null) {
            try {
                running.disconnect(document, "The document was deleted").get(DISCONNECT_SECONDS, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                LOG.log(System.Logger.Level.WARNING, "The clients of {0} were not disconnected: {1}", document, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private JsonObject contents(DocumentKey document, DocumentStore.Header header, boolean whole)
            throws AccountException, ProtocolException, StoreException {
        try {
            return opened.read(document, current -> Contents.of(current, whole));
        } catch (ProtocolException e) {
            return Contents.of(header.headSequenceNumber(), List.of(StoredDocument.files(store, document)), whole)
                    .with("problem", JsonValue.of(String.valueOf(e.getMessage())));
        } catch (IllegalArgumentException e) {
            throw new AccountException(404, "The document '" + document.documentId() + "' was deleted");
        }
    }

    /* Returns the operations after a sequence number, or the last ones. */
    private Response operations(Request request, DocumentKey document, boolean whole)
            throws AccountException, ProtocolException, StoreException {
        int head = existing(document).headSequenceNumber();
        int after = (int) ConsoleRoutes.number(request, "after", Math.max(0, head - Operations.PAGE));
        int before = (int) ConsoleRoutes.number(request, "before", head + 1);
        return Response.json(200, Operations.read(store, document, after, before, whole));
    }

    private Response summaries(DocumentKey document) throws AccountException, ProtocolException, StoreException {
        existing(document);
        List<JsonValue> summaries = new ArrayList<>();
        Version version = Version.latest(store, document);
        while (version != null && summaries.size() < SUMMARIES) {
            summaries.add(JsonObject.builder().put("id", version.id()).put("time", version.commit().seconds() * 1000)
                    .put("sequenceNumber", version.sequenceNumber()).build());
            version = version.previous(store, document);
        }
        return Response.json(200, JsonObject.of("summaries", new JsonArray(summaries)));
    }
}
