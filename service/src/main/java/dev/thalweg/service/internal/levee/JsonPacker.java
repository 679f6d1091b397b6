package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.MessageBody;
import java.io.IOException;
import java.util.Arrays;
import org.msgpack.core.MessagePacker;

/** Converts JSON to MessagePack without parsing it into values, which can take thirty times the memory of their text. */
/* MessagePack has the size of an array or a map before its content, so a first pass counts. */
final class JsonPacker {
    /* Of the arrays and objects, in the order in which they begin. */
    private int[] sizes = new int[16];
    private int counted;
    private int packed;

    private JsonPacker() {}

    static void pack(RawJson json, MessagePacker packer) throws IOException, ProtocolException {
        JsonPacker conversion = new JsonPacker();
        conversion.count(new JsonReader(json.text(), MessageBody.CONTENTS));
        conversion.copy(new JsonReader(json.text(), MessageBody.CONTENTS), packer);
    }

    private void count(JsonReader reader) throws ProtocolException {
        boolean isArray = reader.peek() == '[';
        if (isArray) {
            reader.beginArray();
        } else if (reader.peek() == '{') {
            reader.beginObject();
        } else {
            reader.skip();
            return;
        }
        if (counted == sizes.length) {
            sizes = Arrays.copyOf(sizes, 2 * counted);
        }
        int index = counted++;
        while (isArray ? reader.nextElement() : reader.nextName() != null) {
            count(reader);
            sizes[index]++;
        }
    }

    private void copy(JsonReader reader, MessagePacker packer) throws IOException, ProtocolException {
        switch (reader.peek()) {
            case '[' -> {
                reader.beginArray();
                packer.packArrayHeader(sizes[packed++]);
                while (reader.nextElement()) {
                    copy(reader, packer);
                }
            }
            case '{' -> {
                reader.beginObject();
                packer.packMapHeader(sizes[packed++]);
                for (String name = reader.nextName(); name != null; name = reader.nextName()) {
                    packer.packString(name);
                    copy(reader, packer);
                }
            }
            case '"' -> packer.packString(reader.string());
            default -> packScalar(ForwardedJson.read(reader.raw()), packer);
        }
    }

    /* Integers over 32 bits are floating-point numbers: as BigInt values they would end the client's process. */
    private static void packScalar(JsonValue value, MessagePacker packer) throws IOException {
        if (value instanceof JsonBoolean bool) {
            packer.packBoolean(bool.value());
        } else if (!(value instanceof JsonNumber number)) {
            packer.packNil();
        } else if (number.value() == (int) number.value()) {
            packer.packInt((int) number.value());
        } else {
            packer.packDouble(number.value());
        }
    }
}
