package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.richtext.word.internal.patch.Unit.Change;
import dev.thalweg.richtext.word.internal.read.Owner;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Makes the elements of tracked changes, and hands out ids. */
public final class Tracking {
    static final String[] INSERTIONS = {"ins", "moveTo"};
    static final String[] DELETIONS = {"del", "moveFrom"};
    static final String[] WRAPPERS = {"ins", "moveTo", "del", "moveFrom"};
    private static final Set<String> CHANGES = Set.of("ins", "moveTo", "del", "moveFrom", "rPrChange", "pPrChange",
            "tcPrChange", "numberingChange");
    private static final long YEAR_10000 = 253_402_300_800_000L;

    /** The names in which changes were written. */
    public final Set<String> authors = new TreeSet<>();
    private final Change direct;
    private final Set<String> ours;
    private final Set<String> usedIds;
    private final Map<List<?>, Node> wrappers = new HashMap<>();
    /* The ids of the tracked formats that are not theirs. */
    private final Set<String> ourFormats = new HashSet<>();
    private int lastId;

    /**
     * @param direct  stands for the edits that were no suggestions
     * @param ours    the names in which we write changes
     * @param usedIds those that the file has
     */
    public Tracking(Change direct, Set<String> ours, Set<String> usedIds) {
        this.direct = direct;
        this.ours = ours;
        this.usedIds = usedIds;
    }

    /** Returns a number that no change, comment, bookmark, note or picture has. */
    public String newId() {
        do {
            lastId++;
        } while (usedIds.contains(Integer.toString(lastId)));
        return Integer.toString(lastId);
    }

    /** Returns whether the file has a change of the other side. */
    boolean isTheirs(@Nullable Change change) {
        return Change.isOf(Owner.THEIRS, change);
    }

    /** Notes the owner of the tracked format of a unit of the base. */
    void readFormat(Unit unit) {
        Change change = unit.traits.changes().format();
        if (change != null && !isTheirs(change) && unit.node != null) {
            ourFormats.add((unit.is(Unit.Kind.MARK) ? unit.node.child("pPr").child("pPrChange")
                    : unit.node.parent().child("rPr").child("rPrChange")).get("id"));
        }
    }

    /** @param change null for a direct edit */
    Node element(String name, @Nullable Change change) {
        Change by = change == null ? direct : change;
        authors.add(by.author());
        Node element = Node.of(name, "author", by.author());
        return by.time() <= 0 || by.time() >= YEAR_10000 ? element
                : element.set("w:date", Instant.ofEpochSecond(by.time() / 1000).toString());
    }

    /** Returns the same element for equal arguments, so that adjacent runs share it. */
    Node wrapper(String name, @Nullable Change change) {
        return wrappers.computeIfAbsent(List.of(name, change == null ? direct : change), key -> element(name, change));
    }

    /** Gives an element other properties, and tracks that if they differ. Those of its mark and section stay. */
    void change(Node owner, Node wanted, @Nullable Change change) {
        Node present = owner.child(wanted.name);
        String name = wanted.name + "Change";
        String[] others = {"rPr", "sectPr", "cellIns", "cellDel", "cellMerge", name};
        Node old = present.copy().without(others);
        Node changed = wanted.copy().without(others);
        if (!old.children().toString().equals(changed.children().toString())) {
            present.children().stream().filter(child -> List.of(others).contains(child.name))
                    .forEach(child -> changed.put(child.copy()));
            // A second change of ours still leads back to what the other side has written.
            Node earlier = present.find(name);
            boolean again = earlier != null
                    && (earlier.get("id").isEmpty() || ourFormats.contains(earlier.get("id"))
                            || ours.contains(earlier.get("author")));
            owner.put(changed.put(element(name, change).add(again ? present.child(name).child(wanted.name) : old)));
        }
    }

    /** Gives ids to the new changes in a part, and to the later pieces of divided changes and content controls. */
    void assignIds(Node root) {
        Set<String> seen = new HashSet<>();
        root.visit(node -> {
            if (node.index < 0 && CHANGES.contains(node.name)
                    && (node.get("id").isEmpty() || !seen.add(node.get("id")))) {
                node.set("w:id", newId());
            } else if (node.index < 0 && node.is("sdtPr") && !seen.add("sdt" + node.child("id").get("val"))) {
                node.without("id");
            }
        });
    }
}
