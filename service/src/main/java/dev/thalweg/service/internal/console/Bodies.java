package dev.thalweg.service.internal.console;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Response;
import tools.jackson.jr.ob.JSON;

/** Writes the console's plain answers from records, with Jackson-jr. Those with contents of documents use our codec. */
final class Bodies {
    private static final JSON BINDER = JSON.std.with(JSON.Feature.WRITE_RECORD_FIELDS_IN_DECLARATION_ORDER);

    private Bodies() {}

    /** Returns the components of a record in their order, without those that are null. */
    static Response ok(Record answer) throws ProtocolException {
        // So numbers and unpaired surrogates are spelled as in all other answers.
        return Response.json(200, JsonValue.parse(BINDER.asString(answer)));
    }
}
