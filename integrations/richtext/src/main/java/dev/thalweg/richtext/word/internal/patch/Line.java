package dev.thalweg.richtext.word.internal.patch;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A paragraph that is being changed, as a chain of leaves. Each leaf knows its run and the elements around that, so an edit
 * never has to divide them. At the end, the chain becomes paragraphs again.
 */
final class Line {
    /** A character, another child of a run, an element between runs, a paragraph mark or a table. */
    static final class Leaf {
        /** The elements between the paragraph and the run, such as links and tracked changes, outermost first. */
        List<Node> path;
        /** Has the attributes and properties of its run. It is null outside of runs. */
        @Nullable
        Node run;
        /** Null for a character, and for a leaf that is gone. That of a mark is a paragraph without content. */
        @Nullable
        Node content;
        char character;
        /** Where a character is once its line is finished. */
        Patcher.@Nullable Place place;
        Leaf previous = this;
        Leaf next = this;

        Leaf(List<Node> path, @Nullable Node run, @Nullable Node content, char character) {
            this.path = path;
            this.run = run;
            this.content = content;
            this.character = character;
        }

        boolean is(String name) {
            return content != null && content.is(name);
        }

        boolean isIn(String... names) {
            return path.stream().anyMatch(wrapper -> List.of(names).contains(wrapper.name));
        }

        void unwrap(String... names) {
            path = path.stream().filter(wrapper -> !List.of(names).contains(wrapper.name)).toList();
        }

        void wrap(Node wrapper) {
            path = Stream.concat(path.stream(), Stream.of(wrapper)).toList();
        }

        /** Removes what it stands for. It stays in the chain, as a place for insertions. */
        void clear() {
            run = null;
            content = null;
        }

        /** Adds a leaf after this one, and returns it. */
        Leaf append(Leaf leaf) {
            leaf.previous = this;
            leaf.next = next;
            next.previous = leaf;
            next = leaf;
            return leaf;
        }
    }

    /** The empty leaf at which the circular chain begins and ends. */
    final Leaf start = new Leaf(List.of(), null, null, ' ');
    final Node host;
    /** The leaf for the mark of the host. It is empty if that only marks a place. */
    final Leaf mark;
    /** The later line that gets what follows the last mark of this one. */
    @Nullable
    Line continuation;
    /** Whether a change of the other side in it was accepted. Nothing invisible must keep that alive. */
    boolean decided;
    private final Set<Node> expanded = new HashSet<>();
    private final List<Leaf> waiting = new ArrayList<>();
    private final IdentityHashMap<Node, List<Leaf>> leaves = new IdentityHashMap<>();

    /** @param host the paragraph whose place the result takes */
    Line(Node host) {
        this.host = host;
        addChildren(host, List.of());
        mark = start.previous.append(new Leaf(List.of(), null, host.index < 0 ? null : host.shell(), ' '));
    }

    private void addChildren(Node parent, List<Node> path) {
        for (Node child : content(parent)) {
            Leaf before = start.previous;
            if (content(child).isEmpty() || child.name.startsWith("oMath")) {
                before.append(new Leaf(path, null, child, ' '));
            } else if (child.is("r")) {
                content(child).forEach(each -> addToRun(each, child, path));
            } else {
                addChildren(child, Stream.concat(path.stream(), Stream.of(child)).toList());
            }
            if (child.is("fldSimple")) {
                leaves.put(child, after(before));
            }
        }
    }

    private static List<Node> content(Node parent) {
        return parent.children().stream().filter(child -> !child.isProperties()).toList();
    }

    private void addToRun(Node child, Node run, List<Node> path) {
        Leaf before = start.previous;
        String text = isText(child) ? child.text() : "";
        if (text.isEmpty()) {
            before.append(new Leaf(path, run, child, ' '));
        }
        text.chars().forEach(character -> start.previous.append(new Leaf(path, run, null, (char) character)));
        leaves.put(child, after(before));
    }

    static boolean isText(Node node) {
        return node.is("t") || node.is("delText");
    }

    /** Returns the leaves from after one to the end. */
    List<Leaf> after(Leaf before) {
        List<Leaf> found = new ArrayList<>();
        for (Leaf leaf = before.next; !leaf.equals(start); leaf = leaf.next) {
            found.add(leaf);
        }
        return found;
    }

    /** Returns the leaves for a child of a run, or for a simple field. */
    List<Leaf> leaves(Node node) {
        return Objects.requireNonNull(leaves.get(node));
    }

    /** Turns a simple field into runs, because only these can be tracked. */
    void expand(Node field) {
        if (!expanded.add(field)) {
            return;
        }
        Leaf first = leaves(field).getFirst();
        Leaf last = leaves(field).getLast();
        List<Node> path = first.path.stream().takeWhile(wrapper -> !wrapper.equals(field)).toList();
        Node run = first.run == null ? Node.of("r") : first.run;
        List<Leaf> all = new ArrayList<>();
        for (Node code : Fields.start(field.get("instr"))) {
            all.add(first.previous.append(new Leaf(path, run.shell(), code, ' ')));
        }
        for (Leaf leaf : leaves(field)) {
            leaf.path = leaf.path.stream().filter(wrapper -> !wrapper.equals(field)).toList();
            leaf.content = field.equals(leaf.content) ? null : leaf.content;
            all.add(leaf);
        }
        all.add(last.append(new Leaf(path, run.shell(), Fields.end(), ' ')));
        leaves.put(field, all);
    }

    /** Replaces the host by the paragraphs and tables of the chain. */
    void finish() {
        List<Node> blocks = new ArrayList<>();
        for (Leaf leaf : after(start)) {
            if (leaf.content != null && leaf.is("tbl")) {
                blocks.add(leaf.content);
            } else if (leaf.content != null && leaf.is("p")) {
                blocks.add(fill(leaf.content, waiting, 0));
                waiting.clear();
            } else if (leaf.content != null || leaf.run != null) {
                if (decided && leaf.content != null && (isBound(leaf.content) || leaf.is("commentReference")
                        || leaf.is("lastRenderedPageBreak"))) {
                    leaf.unwrap(Tracking.WRAPPERS);
                }
                waiting.add(leaf);
            }
        }
        if (waiting.stream().allMatch(leaf -> leaf.content != null && isBound(leaf.content))) {
            waiting.forEach(leaf -> blocks.add(Objects.requireNonNull(leaf.content)));
        } else if (continuation != null) {
            continuation.waiting.addAll(waiting);
        } else {
            // What stays before a table needs a mark, so an accepted deletion of it stays tracked.
            blocks.add(fill(host.shell(), waiting, 0));
        }
        host.replaceWith(blocks);
    }

    /* Such elements can also be between paragraphs. */
    private static boolean isBound(Node node) {
        return node.name.endsWith("Start") || node.name.endsWith("End") || node.is("proofErr");
    }

    /* Adds leaves to an element that stands for the first entries of their paths. */
    private static Node fill(Node parent, List<Leaf> leaves, int depth) {
        for (int from = 0, to = 1; from < leaves.size(); from = to++) {
            Node holder = holder(leaves.get(from), depth);
            while (to < leaves.size() && holder(leaves.get(to), depth).equals(holder)) {
                to++;
            }
            Leaf first = leaves.get(from);
            parent.add(depth < first.path.size() ? fill(holder.shell(), leaves.subList(from, to), depth + 1)
                    : first.run != null ? run(holder.shell(), leaves.subList(from, to)) : holder);
        }
        return parent;
    }

    private static Node holder(Leaf leaf, int depth) {
        return depth < leaf.path.size() ? leaf.path.get(depth)
                : Objects.requireNonNull(leaf.run != null ? leaf.run : leaf.content);
    }

    private static Node run(Node run, List<Leaf> leaves) {
        boolean deleted = leaves.getFirst().isIn("del");
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < leaves.size(); i++) {
            Node content = leaves.get(i).content;
            if (content == null) {
                text.append(leaves.get(i).character);
            } else if (deleted && (content.is("instrText") || content.is("t"))) {
                run.add(Node.text(content.is("t") ? "delText" : "delInstrText", content.text()));
            } else if (!deleted && content.is("delInstrText") && !leaves.getFirst().isIn("moveFrom")) {
                run.add(Node.text("instrText", content.text()));
            } else {
                run.add(content);
            }
            if (content == null && (i + 1 == leaves.size() || leaves.get(i + 1).content != null)) {
                Node element = Node.text(deleted ? "delText" : "t", text.toString());
                for (int offset = 0; offset < text.length(); offset++) {
                    leaves.get(i + 1 - text.length() + offset).place = new Patcher.Place(element, offset);
                }
                run.add(element);
                text.setLength(0);
            }
        }
        return run;
    }
}
