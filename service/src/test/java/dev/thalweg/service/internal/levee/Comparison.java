package dev.thalweg.service.internal.levee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/** Compares responses with recorded ones, as far as Levee's client depends on them. */
final class Comparison {
    /* Not needed by the client, or different in each run. */
    private static final Set<String> IGNORED = Set.of("timestamp", "initialMessages", "initialSignals", "message",
            "url", "size", "date", "iat", "exp", "expiresIn", "metadata", "committer",
            "author", "scopes", "blockSize", "jwt", "operation", "term",
            "maxMessageSize",
            "minimumSequenceNumber", "checkpointSequenceNumber", "summaryContext");

    private final Names names;

    Comparison(Names names) {
        this.names = names;
    }

    /** Compares two sequenced messages. */
    void message(JsonObject recorded, JsonObject actual) throws Exception {
        assertThat(actual.string("type")).as(actual.toJson()).isEqualTo(recorded.string("type"));
        double number = actual.number("sequenceNumber");
        boolean system = recorded.require("clientId") == JsonNull.NULL;
        assertThat(actual.require("clientId") == JsonNull.NULL).isEqualTo(system);
        // Otherwise the client closes the document.
        assertThat(actual.number("minimumSequenceNumber")).isLessThan(system ? number + 1 : number);
        assertThat(actual.has("referenceSequenceNumber")).isTrue();
        if (!system) {
            compare("op", recorded, actual);
            return;
        }
        assertThat(actual.require("data")).isInstanceOf(JsonString.class);
        if (recorded.string("type").equals("summaryAck")) {
            compare("summaryAck", recorded.require("contents"), actual.require("contents"));
        } else {
            String id = recorded.get("contents") instanceof JsonObject join ? join.string("clientId")
                    : recorded.string("contents");
            assertThat(actual.string("data")).contains(names.translate(id));
        }
    }

    /* Operations are found by their numbers: some ranges include one more. */
    private void history(JsonArray recorded, JsonArray actual) throws Exception {
        int found = 0;
        for (JsonValue each : recorded.values()) {
            JsonObject message = (JsonObject) each;
            int number = names.translate((int) message.number("sequenceNumber"));
            if (!message.string("type").equals("noop")) {
                found++;
                message(message, (JsonObject) actual.values().stream().filter(other -> JsonValue.of(number)
                        .equals(((JsonObject) other).get("sequenceNumber"))).findAny().orElseThrow());
            }
        }
        assertThat(actual.values().stream().filter(each -> !JsonValue.of("noop").equals(((JsonObject) each)
                .get("type"))).count()).isBetween((long) found, found + 1L);
    }

    /** Compares two values, and learns the ids in them. */
    void compare(String place, JsonValue recorded, JsonValue actual) throws Exception {
        switch (recorded) {
            case JsonObject object -> {
                assertThat(actual).as(place).isInstanceOf(JsonObject.class);
                for (int i = 0; i < object.size(); i++) {
                    String name = object.name(i);
                    if (!IGNORED.contains(name)) {
                        JsonValue value = ((JsonObject) actual).get(name);
                        assertThat(value).as(place + "." + name).isNotNull();
                        compare(place + "." + name, object.value(i), value);
                    }
                }
            }
            case JsonArray array when place.equals("body.value") -> history(array, (JsonArray) actual);
            case JsonArray array -> {
                assertThat(actual).as(place).isInstanceOf(JsonArray.class);
                List<JsonValue> values = ((JsonArray) actual).values();
                assertThat(values).as(place).hasSize(array.size());
                for (int i = 0; i < array.size(); i++) {
                    // The entries of trees have another order.
                    JsonValue path = array.get(i) instanceof JsonObject entry ? entry.get("path") : null;
                    compare(place + "[" + (path == null ? i : path) + "]", array.get(i), path == null ? values.get(i)
                            : values.stream().filter(each -> path.equals(((JsonObject) each).get("path"))).findAny()
                                    .orElseThrow());
                }
            }
            case JsonString text -> text(place, text.value(), actual);
            // The first number to use and the delay depend on the reason.
            case JsonNumber number when place.startsWith("nack") && !place.endsWith("code") -> assertThat(actual)
                    .as(place).isInstanceOf(JsonNumber.class);
            case JsonNumber number -> assertThat(actual).as(place).isEqualTo(place.endsWith("equenceNumber")
                    && !place.endsWith("clientSequenceNumber") && number.value() >= 0
                            ? JsonValue.of(names.translate((int) number.value()))
                            : number);
            default -> assertThat(actual).as(place).isEqualTo(recorded);
        }
    }

    private void text(String place, String recorded, JsonValue actual) throws Exception {
        assertThat(actual).as(place).isInstanceOf(JsonString.class);
        String text = ((JsonString) actual).value();
        if (place.equals("signal.content") && recorded.startsWith("{")) {
            compare(place, JsonValue.parse(recorded), JsonValue.parse(text));
        } else if (place.equals("body.content")) {
            // The service numbers some messages differently, which are in its own part of a summary.
            String blob = decoded(text);
            if (!blob.equals(names.translate(decoded(recorded)))) {
                compare("blob", JsonValue.parse(decoded(recorded)), JsonValue.parse(blob));
            }
        } else if (names.isNew(recorded) || place.equals("body.user.id")) {
            names.put(recorded, text);
        } else {
            // Git writes the mode of a folder without the zero.
            String expected = recorded.equals("040000") ? "40000" : names.translate(recorded);
            assertThat(text).as(place).isEqualTo(expected);
        }
    }

    private static String decoded(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }
}
