package dev.thalweg.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

class JacksonModulesTest {
    private static final ObjectMapper SECOND = new ObjectMapper().findAndRegisterModules();
    private static final JsonMapper THIRD = JsonMapper.builder().findAndAddModules().build();
    private static final String ALL = """
            {"z":[1,-2.5,3000000000,9007199254740992,true,false,null,[],{}],"a":{"":"Ødegård \\" \\n","type":null}}""";

    enum Jackson {
        TWO, THREE;

        String write(Object value) throws Exception {
            return this == TWO ? SECOND.writeValueAsString(value) : THIRD.writeValueAsString(value);
        }

        <T> T read(String json, Class<T> type) throws Exception {
            return this == TWO ? SECOND.readValue(json, type) : THIRD.readValue(json, type);
        }

        <T> T convert(Object value, Class<T> type) {
            return this == TWO ? SECOND.convertValue(value, type) : THIRD.convertValue(value, type);
        }
    }

    record Card(JsonValue any, JsonObject object, JsonArray array, JsonString string, JsonNumber number,
            JsonBoolean bool, List<JsonValue> list) {}

    record Gauge(String river, float level, long count, BigDecimal price, byte[] photo) {}

    record Typed(@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) JsonValue value) {}

    @ParameterizedTest
    @EnumSource
    void valuesKeepTheirTextAndOrder(Jackson jackson) throws Exception {
        assertThat(jackson.write(JsonValue.parse(ALL))).isEqualTo(ALL);
        assertThat(jackson.read(ALL, JsonValue.class).toJson()).isEqualTo(ALL);
        for (String json : List.of("null", "true", "\"\"", "1e300", "5e-324", "100000000000000000000",
                "1152921504606847000")) {
            JsonValue value = JsonValue.parse(json);
            assertThat(jackson.read(json, JsonValue.class)).isEqualTo(value);
            assertThat(jackson.read(jackson.write(value), JsonValue.class)).isEqualTo(value);
        }
    }

    @ParameterizedTest
    @EnumSource
    void propertiesCanHaveEachType(Jackson jackson) throws Exception {
        String json = """
                {"any":null,"object":{"a":1},"array":[2],"string":"b","number":3,"bool":true,"list":[null,{}]}""";
        Card card = new Card(JsonNull.NULL, JsonObject.of("a", JsonValue.of(1)), JsonArray.of(JsonValue.of(2)),
                new JsonString("b"), new JsonNumber(3), JsonBoolean.TRUE, List.of(JsonNull.NULL, JsonObject.EMPTY));
        assertThat(jackson.write(card)).isEqualTo(json);
        assertThat(jackson.read(json, Card.class)).isEqualTo(card);
        assertThat(jackson.read("{\"object\":null}", Card.class)).hasAllNullFieldsOrProperties();
        Typed typed = new Typed(card.object());
        assertThat(jackson.read(jackson.write(typed), Typed.class)).isEqualTo(typed);
    }

    @ParameterizedTest
    @EnumSource
    void otherClassesAreConverted(Jackson jackson) throws Exception {
        Gauge gauge = new Gauge("Ouse", 0.1f, 1L << 40, new BigDecimal("2.5"), new byte[] {-1, 0});
        JsonValue json = jackson.convert(gauge, JsonValue.class);
        assertThat(json).isEqualTo(JsonValue.parse("""
                {"river":"Ouse","level":0.1,"count":1099511627776,"price":2.5,"photo":"/wA="}"""));
        assertThat(jackson.convert(json, Gauge.class)).usingRecursiveComparison().isEqualTo(gauge);
        assertThat(jackson.convert(JsonValue.parse("{\"a\":[1]}"), Object.class)).isEqualTo(Map.of("a", List.of(1)));
    }

    @ParameterizedTest
    @EnumSource
    void whatWouldBeLostIsRejected(Jackson jackson) {
        Map.of("{\"any\":[9007199254740993]}", "9007199254740993 would become 9007199254740992",
                "{\"any\":18446744073709551617}", "use a string", "{\"any\":1e999}", "not a JSON number",
                "{\"object\":[]}", "expected a JsonObject, was array", "{\"any\":[1", "end-of-input",
                "{\"any\":" + "[".repeat(100_000), "nesting depth")
                .forEach((json, message) -> assertThatThrownBy(() -> jackson.read(json, Card.class))
                        .hasMessageContaining(message));
    }
}
