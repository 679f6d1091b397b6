package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;

/**
 * The content of signals. Clients of Levee may send any JSON value, but Fluid's clients accept only texts. A value that
 * is no text is therefore sent as its JSON followed by a tab: Fluid's clients can parse it, and clients of Levee
 * receive the value again.
 */
final class SignalContent {
    private static final String MARK = "\t";

    private SignalContent() {}

    static String write(JsonValue content) {
        return content instanceof JsonString text ? text.value() : content.toJson() + MARK;
    }

    /** Returns the content as JSON. It creates no values, because each node that has a recipient would need their memory. */
    static RawJson read(String text) {
        try {
            if (text.endsWith(MARK)) {
                JsonReader reader = new JsonReader(text, JsonLimits.DEFAULT);
                RawJson value = reader.raw();
                reader.end();
                return value;
            }
        } catch (ProtocolException e) {
            // A text that only ends like a value.
        }
        return RawJson.of(new JsonString(text));
    }
}
