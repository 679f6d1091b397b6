package dev.thalweg.service.internal.console;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.accounts.Permissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds documents by a part of their ids. A response has a page of results; with {@code next}, whose members are
 * parameters of the next request, there may be more.
 */
final class DocumentSearch {
    private static final int RESULTS = 50;
    private static final int PAGE = 1000;
    /* So that a request takes at most about a second. */
    private static final int MAX_READ = 50_000;

    private final ManagedStore store;
    private final ConnectedClients clients;

    DocumentSearch(ManagedStore store, ConnectedClients clients) {
        this.store = store;
        this.clients = clients;
    }

    Response respond(Request request, Permissions permissions) throws StoreException {
        Map<String, String> query = request.query();
        String after = query.get("after");
        DocumentKey last = after == null ? null : new DocumentKey(query.getOrDefault("in", ""), after);
        Search run = new Search(query.getOrDefault("text", "").strip().toLowerCase(Locale.ROOT));
        for (String tenant : tenants(query.getOrDefault("tenant", ""), permissions)) {
            boolean here = last == null || tenant.isEmpty() || tenant.equals(last.tenantId());
            if (here || last != null && tenant.compareTo(last.tenantId()) > 0) {
                DocumentKey next = run.in(tenant, here && last != null ? last
                        : tenant.isEmpty() ? null : new DocumentKey(tenant, ""));
                if (next != null) {
                    return response(run, JsonObject.of("in", JsonValue.of(next.tenantId()), "after",
                            JsonValue.of(next.documentId())));
                }
            }
        }
        return response(run, null);
    }

    private static Response response(Search run, @Nullable JsonObject next) {
        JsonObject.Builder body = JsonObject.builder().put("documents", new JsonArray(run.found));
        return Response.json(200, next == null ? body.build() : body.put("next", next).build());
    }

    /** Returns the tenants to search, sorted; an empty id stands for all, even those that no longer exist. */
    static List<String> tenants(String wanted, Permissions permissions) {
        if (wanted.isEmpty()) {
            return permissions.administrator() ? List.of("") : permissions.tenants().stream().sorted().toList();
        }
        return permissions.manages(wanted) ? List.of(wanted) : List.of();
    }

    /** The results of one request. */
    private final class Search {
        private final String text;
        private final List<JsonValue> found = new ArrayList<>();
        private int read;

        Search(String text) {
            this.text = text;
        }

        /* Returns the last document that was checked, or null if there are no more. */
        @Nullable
        DocumentKey in(String tenant, @Nullable DocumentKey after) throws StoreException {
            DocumentKey last = after;
            while (true) {
                List<DocumentKey> page = store.documents(last, PAGE);
                for (DocumentKey document : page) {
                    if (!tenant.isEmpty() && !document.tenantId().equals(tenant)) {
                        return null;
                    }
                    last = document;
                    if (document.documentId().toLowerCase(Locale.ROOT).contains(text)) {
                        add(document);
                    }
                    if (found.size() == RESULTS) {
                        return last;
                    }
                }
                read += page.size();
                if (page.isEmpty() || read >= MAX_READ) {
                    return page.isEmpty() ? null : last;
                }
            }
        }

        private void add(DocumentKey document) throws StoreException {
            DocumentStore.Header header = store.header(document);
            if (header != null) {
                found.add(JsonObject.builder().put("tenant", document.tenantId()).put("id", document.documentId())
                        .put("created", header.created()).put("sequenceNumber", header.headSequenceNumber())
                        .put("clients", clients.count(document)).build());
            }
        }
    }
}
