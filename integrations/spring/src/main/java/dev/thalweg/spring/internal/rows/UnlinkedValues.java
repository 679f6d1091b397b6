package dev.thalweg.spring.internal.rows;

import dev.thalweg.container.Container;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.Table;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The fields and texts that another release has left in a document. Refreshes keep them only while it may run. */
public final class UnlinkedValues {
    private final LinkedTree tree;
    private final Table table;

    public UnlinkedValues(LinkedTree tree, Table table) {
        this.tree = tree;
        this.table = table;
    }

    /** Describes each that has content, such as {@code the field lines.cost}. */
    public List<String> describe(Container container) {
        List<String> found = new ArrayList<>();
        fields(container).forEach(field -> found.add("the field " + field));
        texts(container).forEach(text -> found.add("the text " + text));
        return found;
    }

    /** Returns the names of the texts with content that the type does not declare. */
    public List<String> texts(Container container) {
        return container.initialObjects().entrySet().stream()
                .filter(part -> part.getValue() instanceof SharedString text
                        && text.getLength() > 0 && !tree.texts.isDeclared(part.getKey()))
                .map(Map.Entry::getKey).toList();
    }

    /** Returns whether a refresh removes something once no other release runs. */
    public boolean hasRemovable(Container container) {
        return !formerTexts(container).isEmpty() || !fields(container).isEmpty();
    }

    /** Returns the texts that are mere copies of a column that is no longer linked. All others may have no other copy. */
    public List<String> formerTexts(Container container) {
        return texts(container).stream().filter(name -> LinkMarks.wasLinked(container, name)
                && !hasSuggestions(container.object(name, SharedString.TYPE))).toList();
    }

    private static boolean hasSuggestions(SharedString text) {
        return text.getSegments(0, text.getLength()).stream().map(Segment::properties)
                .anyMatch(properties -> IntStream.range(0, properties.size())
                        .anyMatch(i -> SuggestionKeys.pendingTag(properties, properties.name(i)) != null));
    }

    private Set<String> fields(Container container) {
        Set<String> found = new TreeSet<>();
        TreeNode root = tree.in(container).tree().root();
        if (root != null && !tree.hasOwnSchema(container)) {
            collect(root, List.of(), "", found);
        }
        return found;
    }

    /* The keys have the indexes of rows, which the name lacks. */
    private void collect(TreeNode node, List<String> keys, String name, Set<String> found) {
        if (table.undeclared(keys, null) != null) {
            found.add(name);
        } else if (node.kind() != TreeNode.Kind.LEAF) {
            for (TreeNode child : node.children()) {
                List<String> longer = new ArrayList<>(keys);
                longer.add(Objects.requireNonNullElseGet(child.key(), () -> Integer.toString(child.index())));
                collect(child, longer, Table.join(name, Objects.toString(child.key(), "")), found);
            }
        }
    }

    /**
     * Removes all such fields, and empties some texts.
     *
     * @param stored null if the root has been deleted; the other fields then keep their values
     * @throws IllegalArgumentException if one of these is linked, or is another kind of part
     */
    public void remove(Container container, @Nullable Row stored, List<String> texts) {
        List<SharedString> strings = new ArrayList<>();
        for (String name : texts) {
            SharedObject<?, ?> part = container.initialObjects().get(name);
            Table.require(!tree.texts.isLinked(name), name, "is still linked, so its column would fill it again");
            Table.require(part == null || part instanceof SharedString, name, "is a part, but no text");
            if (part instanceof SharedString text && text.getLength() > 0) {
                strings.add(text);
            }
        }
        strings.forEach(text -> text.removeText(0, text.getLength()));
        if (!fields(container).isEmpty()) {
            // A required field can be removed only together with its place in the schema.
            tree.rebuild(container, stored);
        }
    }
}
