package dev.thalweg.driver.internal;

import dev.thalweg.driver.DocumentService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.internal.HistoryRequest;

/** A document of a service that also responds to requests about its history. */
public interface HistoryService extends DocumentService {
    /** Sends a request about the history. */
    void history(HistoryRequest request, JsonObject arguments, Outcome<JsonObject> outcome);

    /** Sends a request about the history of any document. Fails with code 501 if its service has none. */
    static void request(DocumentService document, HistoryRequest request, JsonObject arguments,
            Outcome<JsonObject> outcome) {
        if (document instanceof HistoryService service) {
            service.history(request, arguments, outcome);
        } else {
            unsupported(outcome);
        }
    }

    /** Fails a request because the service has no history. */
    static void unsupported(Outcome<JsonObject> outcome) {
        outcome.failed(Failure.permanent(501, "the service has no history"));
    }
}
