package dev.thalweg.service.internal.levee;

import static dev.thalweg.server.internal.http.route.Permission.ADMINISTRATOR;
import static dev.thalweg.server.internal.http.route.Permission.TENANT_USER;
import static dev.thalweg.service.internal.levee.LeveeRoutes.later;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.service.internal.accounts.AccountException;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.service.internal.accounts.Secrets;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** Levee's routes for tenants: their keys, document tokens for members, and their documents. */
final class TenantAdministration {
    private final Accounts accounts;
    private final AccountRequests requests;
    private final DocumentAdministration documents;

    TenantAdministration(Accounts accounts, AccountRequests requests, DocumentAdministration documents) {
        this.accounts = accounts;
        this.requests = requests;
        this.documents = documents;
    }

    /* The accounts hide from others which tenants exist; Levee rejects everyone but administrators first. */
    void addTo(RouteTable<LeveeRoutes.Handler> table) {
        table.add("POST", "/{tenant}/token-mint", TENANT_USER, later(TenantAdministration::token))
                .add("GET", "", ADMINISTRATOR, call -> list(call.request()))
                .addAudited("POST", "", ADMINISTRATOR, call -> create(call.request()))
                .add("GET", "/{tenant}", ADMINISTRATOR, call -> show(call.request(), call.tenant()))
                .addAudited("PUT", "/{tenant}", ADMINISTRATOR, later(call -> replace(call.request(), call.tenant())))
                .addAudited("DELETE", "/{tenant}", ADMINISTRATOR, call -> delete(call.request(), call.tenant()))
                .addAudited("POST", "/{tenant}/secrets/{slot}", ADMINISTRATOR,
                        later(call -> regenerate(call.request(), call.tenant(), call.match().parameter("slot"))));
        documents.addTo(table);
        table.otherwise("", ADMINISTRATOR, call -> CompletableFuture.completedFuture(Answers.notFound()));
    }

    // ---- tenants and their keys

    private CompletionStage<Response> list(Request request) throws ProtocolException {
        return requests.send(request, "GET", List.of("tenants"), null, UnaryOperator.identity(), Answers::code);
    }

    private CompletionStage<Response> delete(Request request, String tenant) throws ProtocolException {
        return requests.send(request, "DELETE", List.of("tenants", tenant), null,
                body -> JsonObject.of("message", new JsonString("Tenant unregistered")), Answers::code);
    }

    private CompletionStage<Response> create(Request request) throws ProtocolException {
        JsonObject body = LeveeRoutes.body(request);
        String id = Answers.text(body, "id");
        String name = Answers.text(body, "name");
        String secret = Answers.text(body, "secret");
        if (id.isEmpty() && !name.isEmpty()) {
            String words = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
            id = (words.isEmpty() ? "tenant" : words.substring(0, Math.min(60, words.length()))) + "-"
                    + Secrets.key().substring(0, 6);
        } else if (id.isEmpty() || secret.isEmpty()) {
            return CompletableFuture.completedFuture(Answers.error(422, "missing_fields",
                    "Missing required fields: name"));
        }
        String chosen = id;
        String shown = name.isEmpty() ? id : name;
        return requests.send(request, "POST", List.of("tenants"),
                JsonObject.builder().put("id", id).put("name", shown).put("keys", JsonArray.ofStrings(
                        List.of(secret.isEmpty() ? Secrets.key() : secret, Secrets.key()))).build(),
                answer -> JsonObject.of("tenant", tenant(chosen, shown, answer), "message",
                        new JsonString("Tenant registered")),
                Answers::code);
    }

    private CompletionStage<Response> show(Request request, String tenant) throws ProtocolException {
        CompletionStage<Response> found = requests.send(request, "GET", List.of("tenants", tenant), null,
                UnaryOperator.identity(), Answers::code);
        CompletionStage<Response> keys = requests.send(request, "GET", List.of("tenants", tenant, "keys"), null,
                UnaryOperator.identity(), Answers::code);
        return found.thenCombine(keys, (one, other) -> other.status() != 200 ? other
                : Response.json(200, JsonObject.of("tenant", tenant(tenant,
                        Answers.text(AccountRequests.parsed(one), "name"), AccountRequests.parsed(other)))));
    }

    private static JsonObject tenant(String id, String name, JsonObject withKeys) {
        List<JsonValue> keys = withKeys.get("keys") instanceof JsonArray array ? array.values() : List.of();
        return JsonObject.builder().put("id", id).put("name", name)
                .put("secret1", keys.isEmpty() ? JsonNull.NULL : keys.get(0))
                .put("secret2", keys.size() < 2 ? JsonNull.NULL : keys.get(1)).build();
    }

    private Response replace(Request request, String tenant)
            throws AccountException, ProtocolException, SQLException {
        String secret = Answers.text(LeveeRoutes.body(request), "secret");
        if (secret.isEmpty()) {
            return Answers.error(422, "missing_fields", "Missing required fields: secret");
        }
        accounts.replaceKey(request, tenant, true, secret);
        return Response.json(200, JsonObject.of("tenant", JsonObject.of("id", new JsonString(tenant)), "message",
                new JsonString("Tenant secret updated")));
    }

    private Response regenerate(Request request, String tenant, String slot) throws AccountException, SQLException {
        if (!slot.equals("1") && !slot.equals("2")) {
            return Answers.error(400, "invalid_slot", "The slot must be 1 or 2, was " + slot);
        }
        String secret = Secrets.key();
        accounts.replaceKey(request, tenant, slot.equals("1"), secret);
        return Response.json(200, JsonObject.of("secret", new JsonString(secret)));
    }

    // ---- document tokens

    private static Response token(LeveeRoutes.Call call) throws ProtocolException {
        return LeveeRoutes.body(call.request()).get("documentId") instanceof JsonString
                ? Response.json(200, call.caller())
                : Answers.text(400, "Missing required field: documentId");
    }
}
