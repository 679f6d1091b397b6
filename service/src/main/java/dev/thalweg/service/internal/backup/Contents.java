package dev.thalweg.service.internal.backup;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import java.util.Locale;

/** How much a service has stored. Tenants include deleted ones, whose ids stay reserved. */
record Contents(int serviceDocuments, int localFirstDocuments, int users, int tenants, int webhooks) {
    static Contents read(JsonObject json) throws ProtocolException {
        return new Contents(count(json, "serviceDocuments"), count(json, "localFirstDocuments"), count(json, "users"),
                count(json, "tenants"), count(json, "webhooks"));
    }

    private static int count(JsonObject json, String name) throws ProtocolException {
        return json.integer(name, 0, Integer.MAX_VALUE);
    }

    JsonObject json() {
        return JsonObject.builder().put("serviceDocuments", serviceDocuments)
                .put("localFirstDocuments", localFirstDocuments).put("users", users).put("tenants", tenants)
                .put("webhooks", webhooks).build();
    }

    boolean hasAccounts() {
        return users > 0 || tenants > 0;
    }

    boolean isEmpty() {
        return serviceDocuments == 0 && localFirstDocuments == 0 && !hasAccounts();
    }

    String accounts() {
        return count(users, "user") + ", " + count(tenants, "tenant") + " and " + count(webhooks, "webhook");
    }

    private static String count(int number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    @Override
    public String toString() {
        return count(serviceDocuments, "service document") + ", " + count(localFirstDocuments, "local-first document")
                + ", " + (hasAccounts() || webhooks > 0 ? accounts() : "and no accounts");
    }
}
