package dev.thalweg.dds;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.function.BiFunction;

/**
 * Creates the channels of one DDS and loads them from summaries. Each handle class has a constant {@code TYPE}.
 *
 * @param <C> the handle class
 */
public interface ChannelType<C extends SharedObject<?, ?>> {
    /**
     * Returns a channel type.
     *
     * @param <C>     the handle class
     * @param url     the type's URL in {@code .attributes}
     * @param version the version of its summary format
     * @param create  see {@link #create}
     * @param load    see {@link #load}
     */
    static <C extends SharedObject<?, ?>> ChannelType<C> of(String url, String version,
            BiFunction<String, String, C> create, Loader<C> load) {
        ChannelAttributes attributes = ChannelAttributes.of(url, version);
        return new ChannelType<>() {
            @Override
            public ChannelAttributes attributes() {
                return attributes;
            }

            @Override
            public C create(String id, String replica) {
                return create.apply(id, replica);
            }

            @Override
            public C load(String id, String replica, SummaryNode.Tree summary) throws ProtocolException {
                return load.load(id, replica, summary);
            }
        };
    }

    /** Returns what the container writes into the channel's {@code .attributes}. */
    ChannelAttributes attributes();

    /**
     * Creates an empty channel.
     *
     * @param id      the channel's id in its data store
     * @param replica an id that is unique to this replica; lattices use it as the author of their deltas
     */
    C create(String id, String replica);

    /**
     * Loads a channel from its summary.
     *
     * @throws ProtocolException if the summary is invalid
     */
    C load(String id, String replica, SummaryNode.Tree summary) throws ProtocolException;

    /**
     * Loads a channel from its summary; see {@link ChannelType#load}.
     *
     * @param <C> the handle class
     */
    @FunctionalInterface
    interface Loader<C> {
        /** Returns the channel. */
        C load(String id, String replica, SummaryNode.Tree summary) throws ProtocolException;
    }
}
