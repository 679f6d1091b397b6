package dev.thalweg.container;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.internal.FinalSpace;
import dev.thalweg.dds.internal.IdCompressor;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The channel types that a program supports. They are listed explicitly, so that browser programs do not contain the
 * others.
 */
public final class ChannelTypes extends IdCompressor.Source {
    private final Map<String, ChannelType<?>> types;
    private final Supplier<@Nullable IdCompressor> ids;

    private ChannelTypes(Map<String, ChannelType<?>> types, Supplier<@Nullable IdCompressor> ids) {
        this.types = types;
        this.ids = ids;
    }

    /**
     * Returns a set of channel types.
     *
     * @throws IllegalArgumentException if two of them have the same URL
     */
    public static ChannelTypes of(ChannelType<?>... types) {
        return new ChannelTypes(byUrl(types), FinalSpace::new);
    }

    /**
     * Returns a set of channel types for a program without Fluid's ID compressor, which makes browser programs smaller.
     * The program can open and edit all documents. But after a client has allocated compressed ids in a document, as
     * Fluid's SharedTree does, this program cannot write summaries of it.
     *
     * @throws IllegalArgumentException if two of them have the same URL
     */
    public static ChannelTypes withoutIdCompressor(ChannelType<?>... types) {
        return new ChannelTypes(byUrl(types), () -> null);
    }

    private static Map<String, ChannelType<?>> byUrl(ChannelType<?>... types) {
        Map<String, ChannelType<?>> byUrl = new LinkedHashMap<>();
        for (ChannelType<?> type : types) {
            if (byUrl.put(type.attributes().type(), type) != null) {
                throw new IllegalArgumentException("two channel types for " + type.attributes().type());
            }
        }
        return byUrl;
    }

    /** Returns a set that also contains other types. If two have the same URL, the one in this set is used. */
    public ChannelTypes and(Iterable<? extends ChannelType<?>> more) {
        Map<String, ChannelType<?>> all = new LinkedHashMap<>();
        more.forEach(type -> all.put(type.attributes().type(), type));
        types.forEach(all::put);
        return new ChannelTypes(all, ids);
    }

    @Override
    protected @Nullable IdCompressor newCompressor() {
        return ids.get();
    }

    /** Returns the channel type with a URL, or null if it is unknown. */
    public @Nullable ChannelType<?> find(String url) {
        return types.get(url);
    }
}
