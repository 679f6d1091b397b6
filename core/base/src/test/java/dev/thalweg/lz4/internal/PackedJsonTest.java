package dev.thalweg.lz4.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.ColumnJson;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PackedJsonTest {
    private static final String[] TEXTS = {"", "a", "gauge-", "gauge-1", "é€", "🌊", "\ud83c", "\udf0a", "__proto__"};
    private static final double[] NUMBERS = {0, -1, 1.5, 1e300, 2251799813685247.0, -2251799813685247.0,
        2251799813685248.0, 9007199254740991.0, -9007199254740991.0, 5e-324};

    @Test
    void roundTripsAnyValue() throws ProtocolException {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            JsonValue value = value(random, 3, 60);
            byte[] bytes = PackedJson.encode(value);
            assertThat(PackedJson.decode(bytes, JsonLimits.DEFAULT).toJson()).as("seed %d", seed)
                    .isEqualTo(value.toJson());
            assertThat(bytes.length).isLessThanOrEqualTo(CompactJson.encode(value).length);
            assertThat(ColumnJson.decode(ColumnJson.encode(value), 4).toJson()).as("seed %d", seed)
                    .isEqualTo(value.toJson());
        }
    }

    @Test
    void smallValuesUseTheCompactEncoding() {
        JsonValue delta = JsonObject.of("a", JsonArray.of(JsonValue.of(1), JsonValue.of(2)));
        assertThat(PackedJson.encode(delta)).isEqualTo(CompactJson.encode(delta));
    }

    @Test
    void similarPartsTakeFewBytes() {
        assertThat(PackedJson.encode(rows(5_000)).length).isLessThan(10_000);
        assertThat(CompactJson.encode(rows(5_000)).length).isGreaterThan(80_000);
    }

    @Test
    void rejectsDamagedOrNonCanonicalBytes() {
        byte[] bytes = PackedJson.encode(rows(100));
        assertThat(bytes[0]).isEqualTo((byte) 2);
        Random random = new Random(1);
        int read = 0;
        for (int i = 0; i < 20 * bytes.length; i++) {
            byte[] damaged = bytes.clone();
            damaged[i % bytes.length] ^= (byte) (1 + random.nextInt(255));
            try {
                assertThat(PackedJson.encode(PackedJson.decode(damaged, JsonLimits.DEFAULT))).isEqualTo(damaged);
                read++;
            } catch (ProtocolException e) {
                continue;
            }
        }
        assertThat(read).isLessThan(10 * bytes.length);
        for (int length = 0; length < bytes.length; length++) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> PackedJson.decode(cut, JsonLimits.DEFAULT)).isInstanceOf(ProtocolException.class);
        }
    }

    @Test
    void limitsTheDecompressedSize() throws ProtocolException {
        byte[] bytes = PackedJson.encode(rows(1000));
        int unpacked = Lz4Block.word(bytes, 1);
        assertThat(unpacked).isGreaterThan(bytes.length);
        assertThat(PackedJson.decode(bytes, new JsonLimits(4, unpacked))).isNotNull();
        assertThatThrownBy(() -> PackedJson.decode(bytes, new JsonLimits(4, unpacked - 1)))
                .isInstanceOf(ProtocolException.class).hasMessageContaining("" + unpacked)
                .hasMessageContaining("" + (unpacked - 1));
        assertThatThrownBy(() -> PackedJson.decode(bytes, new JsonLimits(2, unpacked)))
                .isInstanceOf(ProtocolException.class).hasMessageContaining("maximum depth");
        byte[] boast = {2, -1, -1, -1, 0, 0};
        assertThatThrownBy(() -> PackedJson.decode(boast, JsonLimits.DEFAULT)).isInstanceOf(ProtocolException.class)
                .hasMessageContaining("" + 0xFFFFFF);
    }

    /* The structure of an encoded CRDT map. */
    private static JsonValue rows(int count) {
        JsonObject.Builder rows = JsonObject.builder();
        for (int i = 0; i < count; i++) {
            rows.put("gauge-" + i, JsonObject.of("replica-" + i % 3,
                    JsonArray.of(JsonArray.of(JsonValue.of(i / 3 + 1), JsonValue.of(1_700_000_000_000L + i)))));
        }
        return rows.build();
    }

    private static JsonValue value(Random random, int levels, int most) {
        int kind = random.nextInt(levels == 0 ? 5 : 12);
        if (kind == 0) {
            return JsonNull.NULL;
        }
        if (kind == 1) {
            return random.nextBoolean() ? JsonBoolean.TRUE : JsonBoolean.FALSE;
        }
        if (kind == 2) {
            return JsonValue.of(NUMBERS[random.nextInt(NUMBERS.length)]);
        }
        if (kind == 3) {
            return JsonValue.of(random.nextInt(1000) - 500);
        }
        if (kind == 4) {
            return JsonValue.of(text(random));
        }
        int size = random.nextInt(most);
        if (kind < 8) {
            JsonValue[] values = new JsonValue[size];
            for (int i = 0; i < size; i++) {
                values[i] = value(random, levels - 1, most / 2);
            }
            return JsonArray.of(values);
        }
        JsonObject.Builder object = JsonObject.builder();
        for (int i = 0; i < size; i++) {
            object.put(text(random), value(random, levels - 1, most / 2));
        }
        return object.build();
    }

    private static String text(Random random) {
        return TEXTS[random.nextInt(TEXTS.length)] + TEXTS[random.nextInt(TEXTS.length)] + random.nextInt(20);
    }
}
