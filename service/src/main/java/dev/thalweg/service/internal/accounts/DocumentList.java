package dev.thalweg.service.internal.accounts;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Responds with a page of the documents that a caller may open. Its cost does not grow with their number. Blocks. */
final class DocumentList {
    private static final int DEFAULT_LIMIT = 50;
    private static final int MAX_LIMIT = 1000;

    private final DocumentMemberStore members;
    private final DocumentRights rights;

    DocumentList(DocumentMemberStore members, DocumentRights rights) {
        this.members = members;
        this.rights = rights;
    }

    private record Listed(String id, boolean service, boolean localFirst, Role role) {
        JsonValue json() {
            return JsonObject.builder().put("id", id).put("role", role.label()).put("service", service)
                    .put("localFirst", localFirst).build();
        }
    }

    Response respond(AccountCall call) throws AccountException, ProtocolException, SQLException {
        String tenant = call.parameter("tenant");
        String after = after(call.request().query().getOrDefault("after", ""));
        int limit = limit(call.request().query().get("limit"));
        AccountCall.Lister lister = call.lister();
        // One more tells whether there is another page.
        List<Listed> found = lister.role() == null ? shared(tenant, lister.userId(), after, limit + 1)
                : all(tenant, lister.role(), after, limit + 1);
        List<Listed> page = found.subList(0, Math.min(limit, found.size()));
        if (lister.role() == Role.VIEWER) {
            page = withOwnRoles(tenant, lister.userId(), page);
        }
        JsonObject.Builder body = JsonObject.builder().put("documents", new JsonArray(page.stream()
                .filter(document -> !DocumentRights.RESERVED.contains(document.id())).map(Listed::json).toList()));
        return Responses.ok(found.size() > limit ? body.put("next", page.getLast().id()) : body);
    }

    private static String after(String id) throws ProtocolException {
        try {
            return JournalLimits.prefix(id);
        } catch (IllegalArgumentException e) {
            throw new ProtocolException("after must be the member 'next' of a page");
        }
    }

    private static int limit(@Nullable String text) throws ProtocolException {
        int limit = text == null ? DEFAULT_LIMIT : text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : 0;
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new ProtocolException("limit must be from 1 to " + MAX_LIMIT + ", was '" + text + "'");
        }
        return limit;
    }

    private List<Listed> shared(String tenant, String userId, String after, int limit) throws SQLException {
        List<Listed> found = new ArrayList<>();
        for (Map.Entry<String, Role> own : members.documents(tenant, userId, after, limit)) {
            DocumentKey key = new DocumentKey(tenant, own.getKey());
            found.add(new Listed(own.getKey(), rights.header(key) != null, rights.hasLocalFirst(key), own.getValue()));
        }
        return found;
    }

    private List<Listed> all(String tenant, Role role, String after, int limit) throws AccountException, SQLException {
        ManagedStore store = rights.index().store().managed(AccountException::new);
        try {
            return rights.index().documents(store, tenant, after, limit).stream()
                    .map(found -> new Listed(found.id(), found.service(), found.localFirst(), role)).toList();
        } catch (StoreException | IOException e) {
            throw new SQLException("the documents cannot be listed", e);
        }
    }

    private List<Listed> withOwnRoles(String tenant, String userId, List<Listed> page) throws SQLException {
        Map<String, Role> own = new HashMap<>();
        members.roles(tenant, userId, page.stream().map(Listed::id).toList())
                .forEach(role -> own.put(role.getKey(), role.getValue()));
        return page.stream().map(document -> new Listed(document.id(), document.service(), document.localFirst(),
                own.getOrDefault(document.id(), document.role()))).toList();
    }
}
