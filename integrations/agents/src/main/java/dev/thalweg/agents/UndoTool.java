package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.rules.Change;
import dev.thalweg.schema.TreeType;
import dev.thalweg.schema.TypedNode;
import dev.thalweg.schema.internal.Declarations.Part;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** The tool that undoes. It reverts an edit in a draft of the state after that edit, so the merge keeps later work. */
final class UndoTool {
    private final Call call;
    private final Conflicts later;
    private final Draft<Container> before;
    private final Draft<Container> after;
    private final Draft<Container> latest;
    private final List<Consumer<Container>> steps = new ArrayList<>();
    private final Set<String> kept = new LinkedHashSet<>();

    private UndoTool(Call call, Conflicts later, Draft<Container> before, Draft<Container> after,
            Draft<Container> latest) {
        this.call = call;
        this.later = later;
        this.before = before;
        this.after = after;
        this.latest = latest;
    }

    static String run(Call call, JsonObject arguments) throws ProtocolException {
        int point = arguments.integer("edit", 1, Integer.MAX_VALUE);
        return call.inTurn(() -> {
            List<StoredEdit> edits = call.editsSince(point - 1);
            require(!edits.isEmpty() && edits.getFirst().sequenceNumber() == point
                    && edits.getFirst().user().equals(call.agent()), "%d is not one of your edits.", point);
            try (Draft<Container> before = call.draft(point - 1);
                    Draft<Container> after = call.draft(point);
                    Draft<Container> latest = call.draft()) {
                return new UndoTool(call, new Conflicts(edits.subList(1, edits.size())), before, after, latest)
                        .revert(edits.getFirst().changes());
            }
        });
    }

    private String revert(List<Change> changes) {
        Map<Handle, List<Change>> texts = new LinkedHashMap<>();
        Set<Part> trees = new LinkedHashSet<>();
        for (Change change : changes.reversed()) {
            if (change.listsContent() || change.kind() == Change.Kind.INTERVAL || change.kind() == Change.Kind.SCHEMA) {
                continue;
            }
            if (change.part().equals(call.layout().comments())) {
                revertComment(change);
            } else if (change.position() >= 0) {
                texts.computeIfAbsent(Objects.requireNonNull(change.structure()), key -> new ArrayList<>()).add(change);
            } else {
                Part part = call.layout().part(change.part());
                requireUnchanged(part, change);
                if (part.root() != null) {
                    trees.add(part);
                } else {
                    String key = change.path().isEmpty() ? "" : change.path().getFirst();
                    steps.add(document -> Place.of(document, part).entries().set(key, change.before()));
                }
            }
        }
        texts.forEach(this::revertText);
        trees.forEach(part -> revertTree(part, Objects.requireNonNull(part.root())));
        require(!steps.isEmpty(), "Nothing of this edit can be taken back. %s", String.join(" ", kept));
        after.edit(document -> steps.forEach(step -> step.accept(document)));
        int point = after.sequenceNumber();
        int stored = Call.merge(after, later.edits().isEmpty(), () -> require(call.editsSince(point).isEmpty(),
                "The document has just been edited. Repeat this call."));
        return Errors.cut(("taken back in edit " + stored + "\n" + String.join("\n", kept)).strip(), Page.MAX_RESULT);
    }

    private void requireUnchanged(Part part, Change own) {
        // A tree that still had its initial value is stored as a whole, and its changed fields are listed as well.
        if (part.root() != null && own.path().isEmpty()) {
            return;
        }
        String user = later.userOf(change -> change.part().equals(part.key())
                && (own.kind() != Change.Kind.MOVE || change.path().size() <= own.path().size())
                && Conflicts.overlaps(own.path(), own.identifiers(), part.root() != null, change));
        if (user != null) {
            throw Errors.invalid("%s has changed /%s/%s since this edit. Read it, and use a change instead.", user,
                    part.key(), String.join("/", own.path()));
        }
    }

    /* An update edits only what differs, and moves the rows that have moved. */
    private <T> void revertTree(Part part, TreeType<T> type) {
        T value = before.read(document -> type.read(root(document, part)));
        steps.add(document -> TypedNode.over(root(document, part), type).update(now -> value));
    }

    private static TreeNode root(Container document, Part part) {
        return Place.of(document, part).present();
    }

    private void revertComment(Change change) {
        String[] key = change.path().getFirst().split("/", -1);
        if (change.before() != null || key.length != 2) {
            kept.add("Deleted comments do not come back.");
        } else if (later.userOf(other -> other.part().equals(change.part()) && other.kind() != Change.Kind.INTERVAL
                && !other.path().isEmpty() && (other.path().getFirst() + "/").startsWith(key[0] + "/")) != null) {
            kept.add("The thread " + key[0] + " has been answered, resolved or deleted, and stays as it is.");
        } else {
            steps.add(document -> call.comments(document).delete(key[0], key[1]));
        }
    }

    /** @param changes the last first */
    private void revertText(Handle handle, List<Change> changes) {
        List<Suggestion> earlier = suggestions(before, handle);
        List<Suggestion> then = suggestions(after, handle);
        if (earlier.isEmpty() && then.isEmpty()) {
            revertPlainText(handle, changes);
            return;
        }
        Set<String> known = Replacements.ids(then);
        Set<String> old = Replacements.ids(earlier);
        if (!known.containsAll(old)) {
            kept.add("Suggestions that this edit has replaced do not come back.");
        }
        List<Suggestion> now = suggestions(latest, handle);
        List<String> withdrawn = new ArrayList<>();
        for (Suggestion made : then.stream().filter(each -> !old.contains(each.id())).toList()) {
            Suggestion present = now.stream().filter(each -> each.id().equals(made.id())).findFirst().orElse(null);
            if (present != null && Replacements.effect(present).equals(Replacements.effect(made))
                    && now.stream().noneMatch(
                            other -> !known.contains(other.id()) && other.from() < present.to()
                                    && present.from() < other.to())) {
                withdrawn.add(made.id());
            } else {
                kept.add("The suggestion " + Errors.quote(made.deleted()) + " -> " + Errors.quote(made.inserted())
                        + " has been decided or revised, and stays as it is.");
            }
        }
        if (!withdrawn.isEmpty()) {
            steps.add(document -> Suggestions.decline(text(document, handle), withdrawn));
        }
    }

    private void revertPlainText(Handle handle, List<Change> changes) {
        EditedRanges words = new EditedRanges(changes.reversed(),
                after.read(document -> Replacements.plain(text(document, handle))));
        require(later.edits().stream().flatMap(edit -> edit.changes().stream())
                .filter(change -> handle.equals(change.structure()) && !change.listsContent()).allMatch(words::survive)
                && words.areWhole(),
                "The words of this edit have been changed or taken back since. Read them, and use replace instead.");
        EditedRanges.inverse(changes).forEach(edit -> steps.add(document -> edit.apply(text(document, handle), 0)));
    }

    private static List<Suggestion> suggestions(Draft<Container> state, Handle handle) {
        return state.read(document -> Suggestions.list(text(document, handle)));
    }

    private static SharedString text(Container document, Handle handle) {
        return document.channel(handle.path(), SharedString.TYPE);
    }
}
