package dev.thalweg.testkit.schema;

import static dev.thalweg.testkit.schema.JsonType.constant;
import static dev.thalweg.testkit.schema.JsonType.object;
import static dev.thalweg.testkit.schema.JsonType.optional;
import static dev.thalweg.testkit.schema.JsonType.ref;
import static dev.thalweg.testkit.schema.JsonType.required;
import static dev.thalweg.testkit.schema.JsonType.Simple.BOOLEAN;
import static dev.thalweg.testkit.schema.JsonType.Simple.INTEGER;
import static dev.thalweg.testkit.schema.JsonType.Simple.TEXT;

import dev.thalweg.testkit.schema.JsonType.Choice;
import dev.thalweg.testkit.schema.JsonType.Either;
import dev.thalweg.testkit.schema.JsonType.Member;
import java.util.List;

/** The events of webhooks, and the bodies of requests that manage them; see {@code docs/webhooks.md}. */
final class WebhookBodies {
    private static final Member TENANT = required("tenant", TEXT, "");
    private static final Member DOCUMENT = required("document", TEXT, "");
    private static final Member LATEST = required("sequenceNumber", INTEGER,
            "That of the latest edit, or the number of events of a local-first document.");
    private static final Member KIND = optional("localFirst", BOOLEAN, "True if the document is local-first.");
    private static final Member EDITORS = optional("users", TEXT.list(), "Who has edited, if the webhook asks for it.");
    private static final Member LOCAL_FIRST = optional("localFirst", BOOLEAN,
            "Whether it also receives events about local-first documents.");
    private static final Member USERS = optional("users", BOOLEAN, "Whether its events about edits name the users.");
    private static final Member EVENTS = required("events", ref("WebhookEventType").list(), "What it receives.");

    static final List<Definition> ALL = List.of(
            new Definition("WebhookEvent", "The body of a request to a webhook.", new Either(List.of(
                    event("document.created", TENANT, DOCUMENT, KIND),
                    event("document.edited", TENANT, DOCUMENT, LATEST, KIND, EDITORS),
                    event("document.idle", TENANT, DOCUMENT, LATEST, KIND),
                    event("document.summarized", TENANT, DOCUMENT,
                            required("summary", TEXT, "The id of its commit.")),
                    event("webhook.test", TENANT, required("webhook", TEXT, "The id of the webhook."))))),
            new Definition("WebhookEventType", "An event that a webhook can receive.", new Choice(
                    List.of("document.created", "document.edited", "document.idle", "document.summarized"))),
            new Definition("Webhook", "A URL that receives events.", object(required("id", TEXT, ""),
                    required("url", TEXT, ""), EVENTS, LOCAL_FIRST, USERS,
                    required("enabled", BOOLEAN, "Whether events are sent."),
                    optional("reason", TEXT, "Why it is switched off."),
                    required("created", INTEGER, "Milliseconds since 1970."),
                    optional("failingSince", INTEGER,
                            "When the first attempt failed since the last that succeeded, a change of the URL, or a switch from off to on."),
                    optional("secret", TEXT, "Only in the response to its creation."))),
            new Definition("Webhooks", "The webhooks of a tenant.", object(
                    required("webhooks", ref("Webhook").list(), ""))),
            new Definition("NewWebhook", "A webhook to register.", object(
                    required("url", TEXT, "Begins with https:// and has a public address."),
                    optional("events", ref("WebhookEventType").list(), "All if absent."), LOCAL_FIRST, USERS)),
            new Definition("WebhookChange", "Changes a webhook.", object(optional("url", TEXT, ""),
                    optional("events", ref("WebhookEventType").list(), ""), LOCAL_FIRST, USERS,
                    optional("enabled", BOOLEAN, "Switches it on or off."))),
            new Definition("WebhookSecret", "A new secret.", object(required("secret", TEXT, ""),
                    required("formerExpires", INTEGER, "Until then, requests are also signed with the former one."))),
            new Definition("Delivery", "An event for a webhook.", object(required("id", TEXT, "That of the event."),
                    required("type", TEXT, ""),
                    required("state", new Choice(List.of("waiting", "delivered", "failed")), ""),
                    required("created", INTEGER, "Milliseconds since 1970."),
                    required("attempts", INTEGER, "How often it was sent."),
                    optional("nextAttempt", INTEGER, "Only while it is waiting."),
                    optional("finished", INTEGER, "When it was delivered or has failed."),
                    optional("status", INTEGER, "That of the last response."),
                    optional("error", TEXT, "Why the last attempt failed."),
                    required("payload", TEXT, "The body of the request."),
                    required("history", ref("DeliveryAttempt").list(),
                            "The attempts whose results are stored, the earliest first."))),
            new Definition("DeliveryAttempt", "One request for a delivery.", object(
                    required("number", INTEGER, "From 1."), required("started", INTEGER, "Milliseconds since 1970."),
                    required("url", TEXT, "That of the webhook at that time."),
                    optional("status", INTEGER, "Missing without a response."),
                    optional("error", TEXT, "Missing if the event was accepted."))),
            new Definition("Deliveries", "The latest deliveries, the newest first.", object(
                    required("deliveries", ref("Delivery").list(), ""),
                    optional("next", object(required("before", INTEGER, ""), required("after", TEXT, "")),
                            "Parameters for the next page. Missing on the last one."))));

    private WebhookBodies() {}

    private static JsonType event(String type, Member... data) {
        return object(required("type", constant(type), ""), required("timestamp", TEXT, "In ISO 8601 format."),
                required("data", object(data), ""));
    }
}
