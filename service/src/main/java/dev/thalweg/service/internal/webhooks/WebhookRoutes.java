package dev.thalweg.service.internal.webhooks;

import static dev.thalweg.server.internal.http.route.Permission.TENANT_ADMIN;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.internal.http.route.DeclaredRoutes;
import dev.thalweg.server.internal.http.route.Match;
import dev.thalweg.server.internal.http.route.Route;
import dev.thalweg.server.internal.http.route.RouteTable;
import dev.thalweg.service.internal.accounts.AccountException;
import dev.thalweg.service.internal.accounts.Secrets;
import dev.thalweg.service.internal.accounts.TenantEndpoint;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Routes that manage the webhooks of a tenant. Blocks. */
final class WebhookRoutes implements TenantEndpoint, DeclaredRoutes {
    private record Call(Request request, String tenantId, Match<?> match) {}

    private interface Handler {
        Response respond(Call call) throws AccountException, ProtocolException, SQLException;
    }

    private static final int MAX_WEBHOOKS = 20;
    private static final int MAX_DELIVERIES = 100;
    private static final Duration FORMER_SECRET = Duration.ofHours(24);
    private static final String SWITCHED_OFF = "Switched off by an administrator of the tenant";

    /* The accounts check and audit these routes as they are declared. */
    private final RouteTable<Handler> table = new RouteTable<Handler>(TENANT_ADMIN)
            .add("GET", "", TENANT_ADMIN, this::webhooks)
            .addAudited("POST", "", TENANT_ADMIN, call -> create(call.request.json(), call.tenantId))
            .add("GET", "/{webhook}", TENANT_ADMIN, call -> Response.json(200, json(webhook(call))))
            .addAudited("PATCH", "/{webhook}", TENANT_ADMIN, call -> change(webhook(call), call.request.json()))
            .addAudited("DELETE", "/{webhook}", TENANT_ADMIN, call -> remove(webhook(call)))
            .addAudited("POST", "/{webhook}/secret", TENANT_ADMIN, call -> rotate(webhook(call)))
            .addAudited("POST", "/{webhook}/test", TENANT_ADMIN, call -> test(webhook(call)))
            .add("GET", "/{webhook}/deliveries", TENANT_ADMIN, call -> deliveries(call.request, webhook(call)))
            .addAudited("POST", "/{webhook}/deliveries/{event}", TENANT_ADMIN, this::repeat);
    private final WebhookStore store;
    private final TargetPolicy policy;
    private final Runnable changed;
    private final LongSupplier clock;

    /** @param changed called after webhooks were added, changed or removed, or a delivery was added */
    WebhookRoutes(WebhookStore store, TargetPolicy policy, Runnable changed, LongSupplier clock) {
        this.store = store;
        this.policy = policy;
        this.changed = changed;
        this.clock = clock;
    }

    @Override
    public @Nullable Response respond(Request request, String tenantId, List<String> path)
            throws AccountException, ProtocolException, SQLException {
        Match<Handler> match = table.find(request.method(), path);
        return match == null ? null : match.handler().respond(new Call(request, tenantId, match));
    }

    @Override
    public List<Route> routes() {
        return table.routes();
    }

    private Response webhooks(Call call) throws SQLException {
        return Response.json(200, JsonObject.of("webhooks",
                new JsonArray(store.webhooks(call.tenantId).stream().<JsonValue>map(WebhookRoutes::json).toList())));
    }

    /* Returns the webhook in the path, if it belongs to the tenant. */
    private Webhook webhook(Call call) throws AccountException, SQLException {
        String id = call.match.parameter("webhook");
        Webhook webhook = store.webhook(id);
        if (webhook == null || !webhook.tenantId().equals(call.tenantId)) {
            throw new AccountException(404, "There is no webhook '" + id + "'");
        }
        return webhook;
    }

    private Response remove(Webhook webhook) throws SQLException {
        store.remove(webhook.id());
        return done();
    }

    private Response rotate(Webhook webhook) throws SQLException {
        String secret = Signature.secret();
        long expires = clock.getAsLong() + FORMER_SECRET.toMillis();
        store.rotate(webhook.id(), secret, expires);
        return Response.json(200, JsonObject.of("secret", JsonValue.of(secret), "formerExpires",
                JsonValue.of((double) expires)));
    }

    private Response repeat(Call call) throws AccountException, SQLException {
        String event = call.match.parameter("event");
        if (!store.repeat(requireEnabled(webhook(call)).id(), event, clock.getAsLong())) {
            throw new AccountException(404, "There is no delivery '" + event + "'");
        }
        return done();
    }

    private Response done() {
        changed.run();
        return Response.json(200, JsonObject.EMPTY);
    }

    private static JsonObject json(Webhook webhook) {
        return JsonObject.builder().put("id", webhook.id()).put("url", webhook.url())
                .put("events", JsonArray.ofStrings(webhook.events().stream().sorted().map(EventType::label).toList()))
                .put("enabled", webhook.disabled() == null).putIfPresent("reason", webhook.disabled())
                .putIfPresent("localFirst", webhook.details().localFirst() ? JsonValue.of(true) : null)
                .putIfPresent("users", webhook.details().users() ? JsonValue.of(true) : null)
                .put("created", webhook.created())
                .putIfPresent("failingSince", webhook.failing() == 0 ? null : JsonValue.of((double) webhook.failing()))
                .build();
    }

    private static JsonObject json(Delivery delivery, List<Attempt> attempts) {
        return JsonObject.builder().put("id", delivery.eventId()).put("type", delivery.type())
                .put("state", delivery.state()).put("created", delivery.created()).put("attempts", delivery.attempts())
                .putIfPresent("nextAttempt",
                        delivery.nextAttempt() == 0 ? null : JsonValue.of((double) delivery.nextAttempt()))
                .putIfPresent("finished", delivery.finished() == 0 ? null : JsonValue.of((double) delivery.finished()))
                .putIfPresent("status", delivery.status() == 0 ? null : JsonValue.of(delivery.status()))
                .putIfPresent("error", delivery.error()).put("payload", delivery.payload())
                .put("history", new JsonArray(attempts.stream().map(WebhookRoutes::json).toList())).build();
    }

    private static JsonValue json(Attempt attempt) {
        return JsonObject.builder().put("number", attempt.number()).put("started", attempt.started())
                .put("url", attempt.url())
                .putIfPresent("status", attempt.status() == 0 ? null : JsonValue.of(attempt.status()))
                .putIfPresent("error", attempt.error()).build();
    }

    private static Set<EventType> events(JsonObject body, Set<EventType> absent) throws ProtocolException {
        return body.has("events") ? EventType.read(body.array("events").strings()) : absent;
    }

    private static Webhook.Details details(JsonObject body, Webhook.Details absent) throws ProtocolException {
        return new Webhook.Details(body.optionalBool("localFirst", absent.localFirst()),
                body.optionalBool("users", absent.users()));
    }

    private Response create(JsonObject body, String tenantId) throws AccountException, ProtocolException, SQLException {
        String url = policy.check(body.string("url")).toString();
        Set<EventType> events = events(body, EventType.ofDocuments());
        if (store.webhooks(tenantId).size() >= MAX_WEBHOOKS) {
            throw new AccountException(409, "The tenant has " + MAX_WEBHOOKS + " webhooks, which is the limit");
        }
        Webhook webhook = new Webhook(Secrets.id(), tenantId, url, events, Signature.secret(), null, 0,
                clock.getAsLong(), 0, null, details(body, Webhook.Details.NONE));
        store.add(webhook);
        changed.run();
        return Response.json(201, json(webhook).with("secret", JsonValue.of(webhook.secret())));
    }

    private Response change(Webhook webhook, JsonObject body) throws ProtocolException, SQLException {
        String url = body.optionalString("url");
        boolean enabled = body.optionalBool("enabled", webhook.disabled() == null);
        store.change(webhook.id(), url == null ? webhook.url() : policy.check(url).toString(),
                events(body, webhook.events()), details(body, webhook.details()),
                enabled ? null : webhook.disabled() == null ? SWITCHED_OFF : webhook.disabled());
        changed.run();
        Webhook after = store.webhook(webhook.id());
        return Response.json(200, json(after == null ? webhook : after));
    }

    private static Webhook requireEnabled(Webhook webhook) throws AccountException {
        if (webhook.disabled() != null) {
            throw new AccountException(409, "The webhook is switched off: " + webhook.disabled());
        }
        return webhook;
    }

    private Response test(Webhook webhook) throws AccountException, SQLException {
        requireEnabled(webhook);
        long now = clock.getAsLong();
        String payload = Event.payload(EventType.TEST, now,
                JsonObject.of("tenant", JsonValue.of(webhook.tenantId()), "webhook", JsonValue.of(webhook.id())));
        Delivery delivery = new Delivery(webhook.id(), "msg_" + Secrets.id(), EventType.TEST.label(), payload, now, 0,
                now, 0, 0, null);
        store.add(delivery);
        changed.run();
        return Response.json(202, json(delivery, List.of()));
    }

    private Response deliveries(Request request, Webhook webhook) throws ProtocolException, SQLException {
        String before = request.query().getOrDefault("before", String.valueOf(Long.MAX_VALUE));
        String state = request.query().getOrDefault("failed", "false");
        if (!before.matches("\\d{1,19}") || !state.matches("true|false")) {
            throw new ProtocolException("before must be a time in milliseconds and failed true or false, were '"
                    + before + "' and '" + state + "'");
        }
        List<Delivery> found = store.deliveries(webhook.id(), Long.parseLong(before), request.query().get("after"),
                state.equals("true"), MAX_DELIVERIES + 1);
        Map<String, List<Attempt>> attempts = store.attempts(webhook.id(),
                found.stream().map(Delivery::eventId).toList());
        JsonObject.Builder body = JsonObject.builder().put("deliveries", new JsonArray(found.stream()
                .limit(MAX_DELIVERIES)
                .<JsonValue>map(delivery -> json(delivery, attempts.getOrDefault(delivery.eventId(), List.of())))
                .toList()));
        if (found.size() > MAX_DELIVERIES) {
            Delivery last = found.get(MAX_DELIVERIES - 1);
            body.put("next", JsonObject.builder().put("before", last.created()).put("after", last.eventId()).build());
        }
        return Response.json(200, body.build());
    }
}
