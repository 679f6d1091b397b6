package dev.thalweg.richtext.word.internal.patch;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The fields of a file, with their elements and the units that they show. */
public final class Fields {
    /** A field, which can span paragraphs. */
    static final class Field {
        final @Nullable Field outer;
        final List<Unit> units = new ArrayList<>();
        /** Children of runs from its beginning to its end, or one simple field. None if it has no end. */
        List<Node> members = List.of();
        String instruction = "";
        /** How many of its units are deleted, and how many are accepted insertions. */
        int deleted;
        int accepted;
        boolean struck;
        private final int from;

        Field(@Nullable Field outer, int from) {
            this.outer = outer;
            this.from = from;
        }

        boolean isInOneParagraph() {
            return !members.isEmpty()
                    && Objects.equals(members.getFirst().closest("p"), members.getLast().closest("p"));
        }

        /** Returns whether an edit must replace all of it, since an update of the field would undo the edit. */
        boolean isIndivisible() {
            return isInOneParagraph() && !instruction.contains("FORMTEXT");
        }
    }

    /** All fields of the text and its notes. */
    final List<Field> all = new ArrayList<>();
    private final IdentityHashMap<Node, Field> innermost = new IdentityHashMap<>();
    private @Nullable Field open;

    /** Returns the children of runs that precede the shown text of a new field. */
    public static List<Node> start(String instruction) {
        return List.of(Node.of("fldChar", "fldCharType", "begin"), Node.text("instrText", instruction),
                Node.of("fldChar", "fldCharType", "separate"));
    }

    public static Node end() {
        return Node.of("fldChar", "fldCharType", "end");
    }

    /** Finds the fields of the text or of a note. */
    void read(Node story) {
        List<Node> members = new ArrayList<>();
        IdentityHashMap<Field, Integer> ends = new IdentityHashMap<>();
        open = null;
        read(story, members, ends);
        ends.forEach((field, to) -> field.members = members.subList(field.from, to));
    }

    private void read(Node parent, List<Node> members, Map<Field, Integer> ends) {
        for (Node node : parent.children()) {
            boolean inRun = parent.is("r") && !node.isProperties();
            String type = inRun && node.is("fldChar") ? node.get("fldCharType") : "";
            if (type.equals("begin") || node.is("fldSimple")) {
                open = new Field(open, members.size());
                all.add(open);
            }
            Field field = open;
            if (field != null && (inRun || node.is("fldSimple"))) {
                innermost.put(node, field);
                members.add(node);
                field.instruction = !field.instruction.isBlank() ? field.instruction
                        : node.is("instrText") ? node.text() : node.get("instr");
            }
            if (!inRun && !node.isProperties() && !node.name.startsWith("oMath")) {
                read(node, members, ends);
            }
            if (field != null && (type.equals("end") || node.is("fldSimple"))) {
                ends.put(field, node.is("fldSimple") ? field.from + 1 : members.size());
                open = field.outer;
            }
        }
    }

    void add(Unit unit) {
        around(unit.node).forEach(field -> field.units.add(unit));
    }

    /** Returns the fields that a child of a run belongs to, innermost first. */
    List<Field> around(@Nullable Node node) {
        Field field = innermost.get(node);
        List<Field> fields = field == null ? List.of() : new ArrayList<>();
        for (; field != null; field = field.outer) {
            fields.add(field);
        }
        return fields;
    }
}
