package dev.thalweg.stub;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.lang.reflect.RecordComponent;
import tools.jackson.jr.ob.JSON;

/** Binds the requests and answers of the demo's routes as records, with Jackson-jr. */
final class Bodies {
    private static final JSON BINDER = JSON.std.with(JSON.Feature.WRITE_RECORD_FIELDS_IN_DECLARATION_ORDER);

    private Bodies() {}

    /**
     * Returns a request whose components are strings and booleans. Absent ones are null or false, and unknown members
     * are ignored.
     *
     * @param required the strings that must be present
     */
    static <R extends Record> R read(JsonObject body, Class<R> type, String... required) throws ProtocolException {
        for (String name : required) {
            var _ = body.string(name);
        }
        // Jackson-jr would convert a value of another type, and so take the number 7 for the name "7".
        JsonObject.Builder checked = JsonObject.builder();
        for (RecordComponent component : type.getRecordComponents()) {
            String name = component.getName();
            if (component.getType() == boolean.class) {
                checked.put(name, body.optionalBool(name, false));
            } else {
                checked.putIfPresent(name, body.optionalString(name));
            }
        }
        return BINDER.beanFrom(type, checked.build().toJson());
    }

    /** Returns an answer with the components of a record in their order, without those that are null. */
    static JsonObject write(Record answer) {
        try {
            return (JsonObject) JsonValue.parse(BINDER.asString(answer));
        } catch (ProtocolException e) {
            throw new IllegalStateException("Jackson-jr wrote invalid JSON for " + answer.getClass(), e);
        }
    }
}
