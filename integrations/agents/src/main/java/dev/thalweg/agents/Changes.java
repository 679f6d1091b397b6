package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.richtext.RichTextFormat;
import dev.thalweg.richtext.Suggestions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The tool that changes. It edits a draft of the version that the agent has read, and merges it. So paths stay valid
 * while people insert rows, and rules learn that the edit is concurrent.
 */
final class Changes {
    static final int MAX = 100;
    private static final int MAX_LABEL = 1000;

    private final Call call;
    private final int version;
    private final Fields fields;
    private final List<String> report = new ArrayList<>();
    /* They run last, because replacements take long, and people go on editing meanwhile. */
    private final List<Consumer<Conflicts>> checks = new ArrayList<>();
    /* The checks add these, which run on the latest state, which is then discarded. */
    private final List<Consumer<Container>> trials = new ArrayList<>();
    /* The replacements in plain texts so far. Their positions are those of the version. */
    private final Map<SharedString, List<Texts.TextChange>> replaced = new HashMap<>();

    private Changes(Call call, int version) {
        this.call = call;
        this.version = version;
        fields = new Fields(call.layout());
    }

    static String run(Call call, JsonObject arguments) throws ProtocolException {
        int version = arguments.integer("version", 0, Integer.MAX_VALUE);
        List<JsonValue> changes = arguments.array("changes").values();
        require(!changes.isEmpty() && changes.size() <= MAX, "Send 1 to %d changes, not %d.", MAX, changes.size());
        require(WriteScopes.allowAny(call.scopes()), "You may only read this document.");
        return call.inTurn(() -> {
            try (Draft<Container> draft = call.draft(version)) {
                return new Changes(call, version).store(draft, changes);
            }
        });
    }

    private String store(Draft<Container> draft, List<JsonValue> changes) {
        draft.edit(document -> {
            // All paths mean the version, so they are resolved before the first change.
            List<Runnable> steps = new ArrayList<>();
            for (JsonValue change : changes) {
                numbered(steps.size(), () -> steps.add(plan(document, steps.size(), change)));
            }
            for (int i = 0; i < steps.size(); i++) {
                numbered(i, steps.get(i));
            }
            fields.requireReadable();
        });
        int base = draft.sequenceNumber();
        int point = Call.merge(draft, checkLaterEdits().isEmpty(), this::checkLaterEdits);
        require(point != base, "These changes change nothing.");
        report.addFirst("stored as edit " + point);
        return Errors.cut(String.join("\n", report), Page.MAX_RESULT);
    }

    /** Returns the edits since the version, unless they conflict with the changes. */
    private List<StoredEdit> checkLaterEdits() {
        Conflicts later = new Conflicts(call.editsSince(version));
        for (StoredEdit edit : later.edits()) {
            require(!edit.user().equals(call.agent()), "You have already changed this version, in edit %d."
                    + " Read the document again.", edit.sequenceNumber());
        }
        checks.forEach(check -> check.accept(later));
        if (!trials.isEmpty()) {
            try (Draft<Container> latest = call.draft()) {
                latest.edit(document -> trials.forEach(trial -> trial.accept(document)));
            }
        }
        return later.edits();
    }

    private void check(int number, Consumer<Conflicts> check) {
        checks.add(later -> numbered(number, () -> check.accept(later)));
    }

    private static void numbered(int number, Runnable step) {
        try {
            step.run();
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new IllegalArgumentException("changes[" + number + "]: " + e.getMessage(), e);
        }
    }

    private Runnable plan(Container document, int number, JsonValue given) {
        JsonObject change = given instanceof JsonObject object ? object : JsonObject.EMPTY;
        String op = string(change, "op");
        if (op.equals("reply")) {
            Comments comments = comments(document);
            String thread = string(change, "thread");
            return () -> comments.reply(thread, call.agent(), string(change, "body"));
        }
        List<String> ops = List.of("replace", "set", "clear", "add", "move", "remove", "comment", "reply");
        require(ops.contains(op), "There is no op %s. The ops are %s.", Errors.quote(op), ops);
        Place place = Place.at(document, call.layout(), string(change, "path"));
        check(number, Conflicts.present(place));
        return switch (op) {
            case "replace" -> replace(number, place, string(change, "find"), string(change, "with"));
            case "comment" -> comment(number, place, change);
            case "set", "clear" -> set(number, place,
                    op.equals("set") ? Values.accepted(place.type(), value(change)) : null, change);
            default -> editRows(number, op, place, change);
        };
    }

    private Runnable editRows(int number, String op, Place place, JsonObject change) {
        requireEditable(place);
        if (op.equals("add")) {
            return fields.add(place, value(change));
        } else if (op.equals("remove")) {
            check(number, Conflicts.unchanged(place));
            return fields.remove(place);
        }
        Place to = Place.at(place.document(), call.layout(), string(change, "to"));
        check(number, Conflicts.present(to));
        return fields.move(place, to);
    }

    private Runnable set(int number, Place place, @Nullable JsonValue value, JsonObject change) {
        require(place.text() == null, "%s is a text. Use replace.", place.path());
        check(number, Conflicts.unchanged(place));
        if (call.layout().editable().contains(place.part().key()) || call.layout().comments() == null) {
            requireEditable(place);
            return fields.set(place, value);
        }
        Comments comments = comments(place.document());
        Comments.Proposal proposal = fields.propose(place, value);
        Target target = Fields.target(place);
        String body = change.get("body") instanceof JsonString reason && !reason.value().isBlank() ? reason.value()
                : "Change " + Errors.cut(proposal.from().toJson(), MAX_LABEL) + " to "
                        + Errors.cut(proposal.to().toJson(), MAX_LABEL);
        return () -> report(number, "proposed in thread "
                + comments.propose(target, label(target), call.agent(), body, proposal.from(), proposal.to()));
    }

    private Runnable comment(int number, Place place, JsonObject change) {
        Comments comments = comments(place.document());
        String body = string(change, "body");
        SharedString text = place.text();
        if (text != null && change.get("find") instanceof JsonString find && !find.value().isEmpty()) {
            String words = Texts.spelling(text, find.value());
            return () -> report(number, "thread " + comments.add(text, words, call.agent(), body));
        }
        Target target = Fields.target(place);
        return () -> report(number, "thread " + comments.add(target, label(target), call.agent(), body));
    }

    private static String label(Target target) {
        return Errors.cut(target.field().isEmpty() ? target.part() : target.field(), MAX_LABEL);
    }

    private Runnable replace(int number, Place place, String find, String with) {
        SharedString text = place.text();
        if (text == null) {
            throw Errors.invalid("%s is no text. Use set.", place.path());
        }
        Handle handle = place.document().handle(text);
        if (!call.layout().richTexts().contains(place.field())) {
            requireEditable(place);
            Texts.TextChange edit = Texts.difference(Texts.locate(Texts.plain(text), find), find, with);
            requireInLatest(number, handle, latest -> Texts.plain(latest).contains(find));
            return () -> replace(text, edit);
        }
        require(WriteScopes.allowSuggesting(call.scopes(), place.part().key()),
                "Your user may not suggest changes of %s.", place.path());
        Set<String> earlier = Texts.ids(Suggestions.list(text));
        return () -> {
            Texts.Suggested result = Texts.suggest(text, call.agent(), find, with);
            require(earlier.containsAll(result.replaced()), "An earlier change has the same words. Join both.");
            requireInLatest(number, handle, latest -> RichTextFormat.MARKDOWN.export(latest.collaborative())
                    .contains(find) && Texts.suggest(latest, call.agent(), find, with).made().equals(result.made()));
            report(number, "suggested" + (result.replaced().isEmpty() ? "" : " in place of your earlier suggestion")
                    + (result.omitted().isEmpty() ? ""
                            : ", without " + Errors.quote(String.join(" ", result.omitted()))));
        };
    }

    private void replace(SharedString text, Texts.TextChange edit) {
        List<Texts.TextChange> earlier = replaced.computeIfAbsent(text, key -> new ArrayList<>());
        require(earlier.stream().allMatch(other -> other.to() < edit.from() || other.from() > edit.to()),
                "An earlier change has the same words. Join both.");
        edit.apply(text, earlier.stream().filter(other -> other.to() < edit.from()).mapToInt(Texts.TextChange::growth)
                .sum());
        earlier.add(edit);
    }

    /* A merge would join the new words with those that another user has written in the same place. */
    private void requireInLatest(int number, Handle text, Predicate<SharedString> applies) {
        checks.add(later -> {
            if (later.edited(text)) {
                trials.add(latest -> numbered(number,
                        () -> require(applies.test(latest.channel(text.path(), SharedString.TYPE)),
                                "These words are not in the text any more. Read it again.")));
            }
        });
    }

    private void requireEditable(Place place) {
        String part = place.part().key();
        String instead = call.layout().comments() == null ? "" : " Comment instead.";
        require(call.layout().editable().contains(part), "Agents do not edit %s directly.%s", place.path(), instead);
        require(WriteScopes.allow(call.scopes(), part), "Your user may not edit %s.%s", place.path(), instead);
    }

    private Comments comments(Container document) {
        Comments comments = call.comments(document);
        require(WriteScopes.allow(call.scopes(), Objects.requireNonNull(call.layout().comments())),
                "Your user may not comment or propose values.");
        return comments;
    }

    private void report(int number, String result) {
        report.add("changes[" + number + "]: " + result);
    }

    private static String string(JsonObject change, String name) {
        if (change.get(name) instanceof JsonString text) {
            return text.value();
        }
        throw Errors.invalid("The member \"%s\" must be a string.", name);
    }

    /* Spring AI leaves out members that are null, so clearing is an op of its own. */
    private static JsonValue value(JsonObject change) {
        return Objects.requireNonNullElse(change.get("value"), JsonNull.NULL);
    }
}
