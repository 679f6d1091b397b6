package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.server.internal.session.Frame;
import java.io.IOException;
import org.msgpack.core.MessageBufferPacker;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePackException;
import org.msgpack.core.MessageTypeException;
import org.msgpack.core.MessageUnpacker;

/** The two encodings of Phoenix messages, by the parameter {@code vsn} of the WebSocket's URL. */
enum Serializer {
    /** Version 2.0.0, texts. */
    JSON {
        @Override
        Frame write(PhoenixMessage message) {
            JsonWriter writer = new JsonWriter(
                    new StringBuilder(message.payload().text().length() + message.topic().length() + 64));
            return new Frame(writer.beginArray().string(message.joinRef()).string(message.ref())
                    .string(message.topic()).string(message.event()).raw(message.payload()).endArray().toString());
        }
    },
    /** Version 3.0.0, binary messages. */
    MESSAGE_PACK {
        @Override
        Frame write(PhoenixMessage message) {
            try (MessageBufferPacker packer = MessagePack.newDefaultBufferPacker()) {
                packer.packArrayHeader(5);
                for (String text : new String[] {message.joinRef(), message.ref(), message.topic(), message.event()}) {
                    if (text == null) {
                        packer.packNil();
                    } else {
                        packer.packString(text);
                    }
                }
                JsonPacker.pack(message.payload(), packer);
                return Frame.binary(packer.toByteArray());
            } catch (IOException | ProtocolException e) {
                throw new IllegalStateException("cannot encode " + message.event(), e);
            }
        }
    };

    private static final int MAX_DEPTH = 64;

    static {
        // The library then does without internal classes of the JDK, about whose use newer versions warn.
        System.getProperties().putIfAbsent("msgpack.universal-buffer", "true");
    }

    abstract Frame write(PhoenixMessage message);

    /** Reads a message in MessagePack. */
    static PhoenixMessage unpack(byte[] bytes) throws ProtocolException {
        try (MessageUnpacker unpacker = MessagePack.newDefaultUnpacker(bytes)) {
            JsonWriter writer = new JsonWriter(new StringBuilder(bytes.length + 64));
            if (unpacker.unpackArrayHeader() != 5) {
                throw new ProtocolException("a message has 5 elements");
            }
            String joinRef = unpacker.tryUnpackNil() ? null : unpacker.unpackString();
            String ref = unpacker.tryUnpackNil() ? null : unpacker.unpackString();
            String topic = unpacker.unpackString();
            String event = unpacker.unpackString();
            copy(unpacker, writer, 0);
            return new PhoenixMessage(joinRef, ref, topic, event, new RawJson(writer.toString()));
        } catch (IOException | MessagePackException e) {
            throw new ProtocolException("invalid MessagePack: " + e.getMessage());
        }
    }

    private static void copy(MessageUnpacker from, JsonWriter to, int depth) throws IOException, ProtocolException {
        if (depth > MAX_DEPTH) {
            throw new ProtocolException("more than " + MAX_DEPTH + " levels");
        }
        switch (from.getNextFormat().getValueType()) {
            case NIL -> {
                from.unpackNil();
                to.value(JsonNull.NULL);
            }
            case BOOLEAN -> to.bool(from.unpackBoolean());
            case INTEGER -> to.number(from.unpackBigInteger().doubleValue());
            case FLOAT -> to.number(from.unpackDouble());
            case STRING -> to.string(from.unpackString());
            case ARRAY -> {
                int size = from.unpackArrayHeader();
                to.beginArray();
                for (int i = 0; i < size; i++) {
                    copy(from, to, depth + 1);
                }
                to.endArray();
            }
            case MAP -> {
                int size = from.unpackMapHeader();
                to.beginObject();
                for (int i = 0; i < size; i++) {
                    String name = from.unpackString();
                    if (from.getNextFormat().getValueType() == org.msgpack.value.ValueType.EXTENSION) {
                        // The client sends members without a value as an extension.
                        from.skipValue();
                    } else {
                        to.name(name);
                        copy(from, to, depth + 1);
                    }
                }
                to.endObject();
            }
            case EXTENSION -> {
                from.skipValue();
                to.value(JsonNull.NULL);
            }
            case BINARY -> throw new MessageTypeException("binary values are not supported");
        }
    }
}
