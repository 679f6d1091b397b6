package dev.thalweg.schema.internal;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TreeType;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lets generators and rules read what a {@link DocumentType} declares, without making that public. */
public abstract class Declarations {
    /* Set when DocumentType is initialized, and so before anybody has one to ask about. */
    private static @Nullable Declarations instance;

    /**
     * An initial object.
     *
     * @param codec   of its values, or null if it has none
     * @param root    the type of a tree's root, or null if it has none
     * @param initial what the tree shows until it is stored, or null
     */
    public record Part(String key, ChannelType<?> type, @Nullable Codec<?> codec, @Nullable TreeType<?> root,
            @Nullable TreeContent initial) {}

    /**
     * What a tree type consists of.
     *
     * @param names    of the node types that a value can have
     * @param children the types of an object's fields in their order, of the elements or entries, or of the variants
     * @param union    whether the children are variants
     */
    public record Composition(Class<?> values, List<String> names, List<TreeType<?>> children, boolean union) {}

    /** Sets the only implementation. */
    public static void install(Declarations declarations) {
        instance = declarations;
    }

    /** Returns the implementation. */
    public static Declarations get() {
        return Objects.requireNonNull(instance);
    }

    /** Returns the parts in the order of their declaration, or null if the type has only a container's schema. */
    public abstract @Nullable List<Part> parts(DocumentType<?> type);

    /** Returns what checks documents against a type. */
    public abstract <T> TypeCheck<T> check(DocumentType<T> type);

    /** Returns a copy of a type that also fits a document that has none of its parts. */
    public abstract <T> DocumentType<T> forAnyDocument(DocumentType<T> type);

    /** Notes that a part has comments, since its data structure does not tell. */
    public abstract void declareComments(DocumentType.Parts parts, String key);

    /** Returns the keys of the parts that have comments. */
    public abstract List<String> comments(DocumentType<?> type);

    /** Returns what a tree type consists of. */
    public abstract Composition composition(TreeType<?> type);

    /** Returns the class of the values of a tree type. */
    public abstract Class<?> values(TreeType<?> type);

    /** Returns the key of the first identifier field of a tree type, or null. */
    public abstract @Nullable String identifier(TreeType<?> type);

    /** Returns the type that is no union and represents a node, or null if there is none. */
    public abstract @Nullable TreeType<?> variant(TreeType<?> type, TreeNode node);

    /** Returns the stored key of a field that a program names by its key or by an alias. */
    public abstract String key(TreeType<?> type, String name);

    /** Returns the type of the child under a key, or of the elements if the key is null; null if there is none. */
    public abstract @Nullable TreeType<?> child(TreeType<?> type, @Nullable String key);
}
