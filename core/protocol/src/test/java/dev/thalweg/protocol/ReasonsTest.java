package dev.thalweg.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.internal.Reason;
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
            if (Modifier.isPublic(method.getModifiers()) && method.getReturnType() != boolean.class) {
                for (JsonObject example : examples("method", method.getName())) {
                    List<JsonValue> given = example.get("arguments") instanceof JsonArray array ? array.values()
                            : List.of();
                    Object result = method.invoke(null, given.stream().map(ReasonsTest::argument).toArray());
                    assertThat(result instanceof Reason reason ? reason.sentence() : result)
                            .isEqualTo(example.string("reason"));
                }
            }
        }
    }

    @Test
    void eachForbiddenTokenHasItsExample() throws Exception {
        for (TokenProblem problem : TokenProblem.values()) {
            if (problem.status() == 403) {
                assertThat(problem.message("doc:write"))
                        .isEqualTo(examples("tokenProblem", problem.name()).getFirst().string("reason"));
            }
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
    void recognizesOnlyTheQuotaOfBytes() {
        assertThat(Reasons.isStorageFull(Reasons.storageFull("north", 9, 10, 2))).isTrue();
        assertThat(Reasons.isStorageFull(Reasons.documentsFull("north", 9, 9))).isFalse();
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
