package dev.thalweg.programs.bench;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.programs.size.Opened;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSExport;

/** Loads a document with a map, for {@code ./dev bench catchup}. */
public final class Reading {
    private static final String MAP = "map";

    private static @Nullable Opened opened;

    private Reading() {}

    /** Does nothing: the caller starts the work. */
    public static void main(String[] arguments) {}

    /** Starts loading a document. */
    @JSExport
    public static void open(String url, String tenant, String token, String documentId) {
        opened = new Opened(url, tenant, token, ChannelTypes.of(SharedMap.TYPE),
                ContainerSchema.builder().object(MAP, SharedMap.TYPE).build());
        opened.load(documentId);
    }

    /** Returns the sequence number of the document, or -1 while it is loading. */
    @JSExport
    public static int reached() {
        Container container = container();
        return container == null ? -1 : container.sequenceNumber();
    }

    /** Returns the number of keys in the map, or -1 while the document is loading. */
    @JSExport
    public static int keys() {
        Container container = container();
        return container == null ? -1 : container.object(MAP, SharedMap.TYPE).size();
    }

    /** Returns the message of a failure, or an empty text. */
    @JSExport
    public static String failure() {
        return opened == null ? "" : opened.said();
    }

    private static @Nullable Container container() {
        return opened == null ? null : opened.found();
    }
}
