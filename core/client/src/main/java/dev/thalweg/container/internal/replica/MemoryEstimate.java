package dev.thalweg.container.internal.replica;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.internal.Node;
import dev.thalweg.dds.tree.internal.TreeKernel;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.SummaryNode;

/** Estimates how many bytes of a JVM's heap data takes in a replica. It parses nothing. */
public final class MemoryEstimate {
    private static final int PER_CHARACTER = 2;
    /* For each member, element, array or object. */
    private static final int PER_VALUE = 48;
    /* For each node of a tree, with its place in its parent. */
    private static final int PER_NODE = 128;
    /* For each folder of a summary: a channel with an empty structure. */
    private static final int PER_FOLDER = 1024;
    /* What the envelope of an operation adds to the estimate of its text. It is not kept. */
    private static final int ENVELOPE = 500;
    private static final int PER_MESSAGE = 64;

    private MemoryEstimate() {}

    public static long of(String json) {
        long values = 0;
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            values += c == ',' || c == '{' || c == '[' ? 1 : 0;
        }
        return (long) PER_CHARACTER * json.length() + PER_VALUE * values;
    }

    /** Returns the estimate for what users see of all structures that can be read. */
    public static long ofContent(ContainerRuntime container) {
        long bytes = 0;
        for (Channel channel : container.stores.channels()) {
            SharedObject<?, ?> object = channel.quarantine() == null ? channel.object() : null;
            bytes += object == null ? PER_FOLDER : ofContent(object);
        }
        return bytes;
    }

    /** Returns the estimate for what users see of a structure. */
    public static long ofContent(SharedObject<?, ?> object) {
        // The snapshot of a tree would be a second copy of all its nodes.
        if (ChannelDriver.positional(object) instanceof TreeKernel tree) {
            Node root = tree.root();
            return PER_FOLDER + (root == null ? 0 : of(root));
        }
        return PER_FOLDER + of(object.snapshot().toJson());
    }

    private static long of(Node node) {
        JsonValue value = node.value();
        long bytes = PER_NODE + (value instanceof JsonString text ? (long) PER_CHARACTER * text.value().length() : 0);
        if (value == null) {
            boolean named = node.kind() == TreeNode.Kind.MAP;
            for (Node child : node.children()) {
                bytes += of(child) + (named ? (long) PER_CHARACTER * String.valueOf(child.key()).length() : 0);
            }
        }
        return bytes;
    }

    public static long of(SequencedMessage message) {
        RawJson contents = message.contents();
        return contents == null ? 0 : Math.max(PER_MESSAGE, of(contents.text()) - ENVELOPE);
    }

    public static long of(SummaryNode.Tree tree) {
        long bytes = PER_FOLDER;
        for (SummaryNode node : tree.entries().values()) {
            if (node instanceof SummaryNode.Tree folder) {
                bytes += of(folder);
            } else if (node instanceof SummaryNode.Blob blob) {
                bytes += of(blob.content());
            }
        }
        return bytes;
    }
}
