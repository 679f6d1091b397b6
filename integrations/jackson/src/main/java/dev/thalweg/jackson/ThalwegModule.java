package dev.thalweg.jackson;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdScalarSerializer;

/**
 * Lets Jackson 3 read and write {@link JsonValue} and its subtypes. {@code JsonMapper.builder().findAndAddModules()} finds
 * it. {@code convertValue} then converts between them and all other classes.
 *
 * <p>A property of type {@code JsonValue} is {@link JsonNull#NULL} for a JSON null, and null if it is absent. Reading fails
 * for an integer that a {@code double} would change.
 */
public final class ThalwegModule extends SimpleModule {
    private static final long serialVersionUID = 1;

    /** Creates the module. */
    public ThalwegModule() {
        super("thalweg");
        addSerializer(JsonValue.class, new Writer());
        JsonTypes.ALL.forEach(this::addReader);
    }

    private <T extends JsonValue> void addReader(Class<T> type) {
        addDeserializer(type, new Reader<>(type));
    }

    /* As a scalar, a value with type information is wrapped, and gets no additional member. */
    private static final class Writer extends StdScalarSerializer<JsonValue> {
        Writer() {
            super(JsonValue.class);
        }

        @Override
        public void serialize(JsonValue value, JsonGenerator out, SerializationContext context) {
            switch (value) {
                case JsonObject object -> {
                    out.writeStartObject(object, object.size());
                    for (int i = 0; i < object.size(); i++) {
                        out.writeName(object.name(i));
                        serialize(object.value(i), out, context);
                    }
                    out.writeEndObject();
                }
                case JsonArray array -> {
                    out.writeStartArray(array, array.size());
                    for (JsonValue element : array.values()) {
                        serialize(element, out, context);
                    }
                    out.writeEndArray();
                }
                case JsonNumber number when number.isInt() -> out.writeNumber((int) number.value());
                case JsonNumber number when JsonTypes.isInteger(number) -> out.writeNumber((long) number.value());
                case JsonNumber number -> out.writeNumber(number.value());
                case JsonString string -> out.writeString(string.value());
                case JsonBoolean bool -> out.writeBoolean(bool.value());
                case JsonNull ignored -> out.writeNull();
            }
        }
    }

    private static final class Reader<T extends JsonValue> extends StdScalarDeserializer<T> {
        private final Class<T> type;

        Reader(Class<T> type) {
            super(type);
            this.type = type;
        }

        @Override
        public T deserialize(JsonParser in, DeserializationContext context) {
            try {
                return JsonTypes.as(type, read(in));
            } catch (IllegalArgumentException e) {
                return context.reportInputMismatch(this, "%s", e.getMessage());
            }
        }

        @Override
        public @Nullable T getNullValue(DeserializationContext context) {
            return JsonTypes.ofNull(type);
        }

        @Override
        public @Nullable Object getAbsentValue(DeserializationContext context) {
            return null;
        }

        private static JsonValue read(JsonParser in) {
            return switch (in.currentToken()) {
                case START_OBJECT -> {
                    in.nextToken();
                    yield members(in);
                }
                // Jackson has read the beginning of the object, for example its type.
                case PROPERTY_NAME, END_OBJECT -> members(in);
                case START_ARRAY -> {
                    List<JsonValue> elements = new ArrayList<>();
                    while (in.nextToken() != JsonToken.END_ARRAY) {
                        elements.add(read(in));
                    }
                    yield new JsonArray(elements);
                }
                case VALUE_STRING -> JsonValue.of(in.getString());
                case VALUE_NUMBER_INT -> JsonTypes.integer(in.getBigIntegerValue());
                case VALUE_NUMBER_FLOAT -> new JsonNumber(Double.parseDouble(in.getString()));
                case VALUE_TRUE, VALUE_FALSE -> JsonValue.of(in.getBooleanValue());
                case VALUE_NULL -> JsonNull.NULL;
                case VALUE_EMBEDDED_OBJECT -> JsonValue.of(Base64.getEncoder().encodeToString(in.getBinaryValue()));
                case null, default -> throw new IllegalArgumentException("expected a value, was " + in.currentToken());
            };
        }

        private static JsonObject members(JsonParser in) {
            JsonObject.Builder members = JsonObject.builder();
            while (in.currentToken() == JsonToken.PROPERTY_NAME) {
                String name = in.currentName();
                in.nextToken();
                members.put(name, read(in));
                in.nextToken();
            }
            return members.build();
        }
    }
}
