package dev.thalweg.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.Rejection;
import dev.thalweg.protocol.internal.Rejections;
import dev.thalweg.protocol.internal.TokenProblem;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the reasons with the examples that {@code elements-package.test.mjs} translates. */
class ReasonsTest {
    @Test
    void eachMethodReturnsItsExamples() throws Exception {
        for (Method method : Reasons.class.getDeclaredMethods()) {
            if (Modifier.isPublic(method.getModifiers())) {
                for (JsonObject example : examples("method", method.getName())) {
                    List<JsonValue> given = example.get("arguments") instanceof JsonArray array ? array.values()
                            : List.of();
                    Object result = method.invoke(null, given.stream().map(ReasonsTest::argument).toArray());
                    assertThat(result instanceof Reason reason ? reason.sentence() : result)
                            .isEqualTo(example.string("reason"));
                    assertThat(result instanceof Reason reason ? reason.key() : null)
                            .isEqualTo(example.optionalString("key"));
                }
            }
        }
    }

    @Test
    void eachProblemOfATokenHasItsExample() throws Exception {
        for (TokenProblem problem : TokenProblem.values()) {
            JsonObject example = examples("tokenProblem", problem.name()).getFirst();
            assertThat(problem.reason("doc:write"))
                    .isEqualTo(Reason.of(example.string("reason"), example.string("key")));
        }
    }

    @Test
    void aRejectionKeepsItsKeyAndArgumentsInANack() {
        Rejection sent = new Rejection(Reason.of("city: too short", "linkRowInvalid", "city", "too short"), "kind",
                "c");

        assertThat(Rejections.read(Rejections.rejected(sent, 7))).isEqualTo(sent);
        assertThat(Rejections.rejected(sent, 7).message()).isEqualTo("Edit rejected: city: too short");
        assertThat(Rejections.read(Rejections.rejected("No", 7))).isEqualTo(Rejection.of("No"));
    }

    @Test
    void aDeferralAndARefusedConnectionKeepTheirKeys() throws Exception {
        Nack deferral = Rejections.tryAgain(Reasons.checkFailed(), 1);
        ConnectError refusal = new ConnectError(403, "Reworded", 0, "reasonNoAccess");

        assertThat(Nack.read(Wire.object(Wire.written(deferral::write))).key()).isEqualTo("reasonBusy");
        assertThat(ConnectError.read(refusal.toJson())).isEqualTo(refusal);
    }

    @Test
    void theSentenceOfAQuotaGetsItsKey() {
        for (Reason reason : List.of(Reasons.storageFull("north", 9, 10, 2), Reasons.documentsFull("north", 9, 9),
                Reasons.tooManyConnections(2))) {
            assertThat(Failure.temporary(429, "POST /blobs gave 429: " + reason.sentence()).key())
                    .isEqualTo(reason.key());
            assertThat(Failure.permanent(403, reason.sentence()).key()).isNull();
        }
    }

    @Test
    void theTextOfARuleGetsNoKeyWhateverItSays() throws Exception {
        Rejection sent = Rejection.of(Reasons.outdated().sentence());
        Nack received = Nack.read(Wire.object(Wire.written(Rejections.rejected(sent, 7)::write)));

        assertThat(received.key()).isNull();
        assertThat(Rejections.read(received)).isEqualTo(sent);
        assertThat(sent.labels().size()).isZero();
    }

    @Test
    void aRejectionWithoutAKeyIsUnlabelled() {
        Nack nack = new Nack(-1, 403, Nack.Type.BAD_REQUEST, "Edit rejected: No", 0, null);

        assertThat(Objects.requireNonNull(Rejections.read(nack)).labels().toJson()).isEqualTo("{\"unlabelled\":true}");
    }

    private static List<JsonObject> examples(String member, String name) throws Exception {
        try (InputStream in = Objects.requireNonNull(ReasonsTest.class.getResourceAsStream("/reasons.json"))) {
            JsonArray all = (JsonArray) JsonValue.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            List<JsonObject> found = all.values().stream().map(JsonObject.class::cast)
                    .filter(example -> JsonValue.of(name).equals(example.get(member))).toList();
            assertThat(found).as("the examples of %s", name).isNotEmpty();
            return found;
        }
    }

    private static @Nullable Object argument(JsonValue value) {
        return switch (value) {
            case JsonString string -> string.value();
            case JsonNumber number -> (int) number.value();
            case JsonBoolean flag -> flag.value();
            default -> null;
        };
    }
}
