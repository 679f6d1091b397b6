package dev.thalweg.schema;

import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.schema.internal.UnreadableValue;
import java.util.List;

/** Values that are stored as leaves. */
final class LeafTreeType<T> extends TreeType<T> {
    private final Codec<T> codec;

    LeafTreeType(Class<T> values, Codec<T> codec, List<String> names) {
        super(values, names);
        this.codec = codec;
    }

    @Override
    TreeContent encode(T value) {
        return TreeContent.of(codec.encode(value));
    }

    @Override
    T decode(TreeNode node) {
        TreeNode parent = node.parent();
        String key = node.key();
        try {
            return codec.decode(node.value(), key != null ? key : parent != null ? parent.type() : "the root");
        } catch (ProtocolException e) {
            throw UnreadableValue.of(node, String.valueOf(e.getMessage()));
        }
    }
}
