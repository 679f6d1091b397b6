package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.internal.Recipients;
import dev.thalweg.wire.internal.ClientEvent.SubmittedSignal;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads signals in both formats. Version 1 has the content and its type in {@code contents}. In version 2, the content
 * may be inside an object {@code signal}, next to which recipients are named. Each can also be the JSON of such an
 * object, or a plain text.
 */
final class SubmittedSignals {
    private final String sender;
    private final List<SubmittedSignal> signals = new ArrayList<>();
    private final List<Recipients> recipients = new ArrayList<>();

    SubmittedSignals(String sender) {
        this.sender = sender;
    }

    List<SubmittedSignal> signals() {
        return signals;
    }

    /** Returns the recipients of each signal. The sender is never one of them. */
    List<Recipients> recipients() {
        return recipients;
    }

    void add(JsonValue item) throws ProtocolException {
        JsonValue value = item instanceof JsonString text ? parsed(text) : item;
        if (!(value instanceof JsonObject signal)) {
            add(value, Recipients.EVERYONE);
            return;
        }
        if (signal.has("address") || signal.has("contents")) {
            JsonValue contents = signal.get("contents");
            add(contents instanceof JsonObject inner ? content(inner) : contents == null ? JsonNull.NULL : contents,
                    Recipients.EVERYONE);
        } else {
            add(content(signal.get("signal") instanceof JsonObject inner ? inner : signal), recipients(signal));
        }
    }

    private void add(JsonValue content, Recipients to) {
        signals.add(new SubmittedSignal(SignalContent.write(content), null));
        recipients.add(to);
    }

    private static JsonValue content(JsonObject signal) {
        JsonValue content = signal.get("content");
        return content == null ? JsonNull.NULL : content;
    }

    /* A text that is no JSON object is a content itself. */
    private static JsonValue parsed(JsonString text) {
        try {
            return JsonValue.parse(text.value()) instanceof JsonObject object ? object : text;
        } catch (ProtocolException e) {
            return text;
        }
    }

    /* Of several members with recipients the first one applies. Empty ones count as absent. */
    private Recipients recipients(JsonObject signal) throws ProtocolException {
        JsonValue only = signal.get("targetedClients");
        JsonValue except = signal.get("ignoredClients");
        JsonValue one = signal.get("targetClientId");
        if (only instanceof JsonArray list && list.size() > 0) {
            return Recipients.read(JsonObject.of("targetedClients", list, "ignoredClients", JsonArray.of(
                    new JsonString(sender))));
        }
        if (except instanceof JsonArray list && list.size() > 0) {
            return Recipients.read(JsonObject.of("ignoredClients", list));
        }
        return one instanceof JsonString id && !id.value().isEmpty() ? Recipients.only(id.value())
                : Recipients.EVERYONE;
    }
}
