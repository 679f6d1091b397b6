package dev.thalweg.container.internal.replica;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.format.StoredComments;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.RetainingKernel;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the removed content that a document has even without its history. */
public final class RetainedContent {
    private RetainedContent() {}

    /** Returns a line for each place. It names the place and not the content, so that it can be logged. */
    public static List<String> of(ContainerRuntime container) throws ProtocolException {
        Set<String> lines = new LinkedHashSet<>();
        for (Channel channel : container.stores.channels()) {
            SharedObject<?, ?> object = channel.object();
            RetainingKernel kernel = ChannelDriver.retaining(object);
            if (object instanceof SharedMap map) {
                for (String key : map.keys()) {
                    if (map.get(key) instanceof JsonObject comment && StoredComments.isComment(comment)
                            && !hasQuotation(container, comment)) {
                        lines.add(name(channel) + ": the thread " + key.substring(0, Math.max(0, key.indexOf('/')))
                                + " may quote removed text");
                    }
                }
            } else if (kernel != null && kernel.removedEntries() > 0) {
                lines.add(name(channel) + ": this data type keeps removed entries");
            }
        }
        return new ArrayList<>(lines);
    }

    private static boolean hasQuotation(ContainerRuntime container, JsonObject comment) throws ProtocolException {
        Channel channel = container.stores.resolve(comment.string("text"));
        return channel != null && channel.object() instanceof SharedString text
                && withoutMarkers(text.getText()).contains(withoutMarkers(comment.string("quote")));
    }

    private static String withoutMarkers(String text) {
        return text.replace("\n", "").replace("\uFFFC", "");
    }

    private static String name(Channel channel) {
        String key = channel.key();
        return key == null ? channel.path() : key;
    }
}
