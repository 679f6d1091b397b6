package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.Codec;
import dev.thalweg.web.module.AppModule;
import dev.thalweg.web.module.internal.OmittedFrom;
import org.jspecify.annotations.Nullable;

/** A data structure with typed values, as {@code Codec.in} declares it in a schema. */
public final class JsTypedStructure {
    private final ChannelType<?> type;
    private final Codec<JsonValue> codec;

    JsTypedStructure(ChannelType<?> type, Codec<JsonValue> codec) {
        if (type != SharedMap.TYPE && !holdsAnyValue(type)) {
            throw new IllegalArgumentException(
                    "only SharedMap, SharedDirectory, SharedRegisterMap and SharedCell hold values of any shape, not "
                            + type.attributes().type());
        }
        this.type = type;
        this.codec = codec;
    }

    @OmittedFrom(AppModule.class)
    private static boolean holdsAnyValue(ChannelType<?> type) {
        return type == SharedDirectory.TYPE || type == SharedOrMap.REGISTER || type == SharedCell.TYPE;
    }

    ChannelType<?> type() {
        return type;
    }

    /** Returns the typed view of a data structure. */
    public Object over(JsChannel<?> channel) {
        Object cell = overCell(channel);
        return cell == null ? new JsTypedMap(channel, codec) : cell;
    }

    @OmittedFrom(AppModule.class)
    private @Nullable Object overCell(JsChannel<?> channel) {
        return channel instanceof JsCell cell ? new JsTypedCell(cell, codec) : null;
    }
}
