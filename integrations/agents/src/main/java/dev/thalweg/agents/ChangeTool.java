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
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The tool that changes. It edits a draft of the version that the agent has read, and merges it. So paths stay valid
 * while people insert rows, and rules learn that the edit is concurrent.
 *
 * <p>If a text has been edited since, its changes are tried in the latest state, and must have the same effects there.
 * So a replacement is refused if its words now occur twice in a rich text, and a term if it has another number of
 * places.
 */
final class ChangeTool {
    static final int MAX = 100;
    private static final int MAX_LABEL = 1000;

    private final Call call;
    private final int version;
    private final Fields fields;
    private final Map<Integer, String> report = new TreeMap<>();
    /* People can decide on the suggestions of one call together, and apply its proposals together. */
    private final String group = Long.toUnsignedString(UUID.randomUUID().getLeastSignificantBits(),
            Character.MAX_RADIX);
    private int suggestions;
    /* They run last, because replacements take long, and people go on editing meanwhile. */
    private final List<Consumer<Conflicts>> checks = new ArrayList<>();
    /* The checks add these, which run on the latest state, which is then discarded. */
    private final List<Consumer<Container>> trials = new ArrayList<>();
    private final Map<SharedString, PlainEdits> plainTexts = new HashMap<>();
    /* The changes of each rich text, by their numbers. */
    private final Map<SharedString, Map<Integer, RichEdits.Request>> richTexts = new LinkedHashMap<>();
    /* Comments on words that only this call may suggest. */
    private final Map<Integer, Runnable> lastSteps = new TreeMap<>();
    private @Nullable Set<String> visibleThreads;

    private ChangeTool(Call call, int version) {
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
                return new ChangeTool(call, version).store(draft, changes);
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
            richTexts.forEach((text, requests) -> suggest(document.handle(text), text, requests));
            lastSteps.forEach(ChangeTool::numbered);
            fields.requireReadable();
        });
        int base = draft.sequenceNumber();
        int point = Call.merge(draft, checkLaterEdits().isEmpty(), this::checkLaterEdits);
        require(point != base, "These changes change nothing.");
        return Errors.cut("stored as edit " + point + String.join("", report.values()), Page.MAX_RESULT);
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
        numbered(Set.of(number), step);
    }

    /** Runs a step, and begins its error with the changes that can have caused it. */
    static void numbered(Collection<Integer> numbers, Runnable step) {
        try {
            step.run();
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new IllegalArgumentException("changes" + numbers + ": " + e.getMessage(), e);
        }
    }

    private Runnable plan(Container document, int number, JsonValue given) {
        JsonObject change = given instanceof JsonObject object ? object : JsonObject.EMPTY;
        String op = string(change, "op");
        if (op.equals("reply")) {
            Comments comments = comments(document);
            String thread = string(change, "thread");
            if (visibleThreads == null) {
                visibleThreads = Threads.visible(call, document);
            }
            require(visibleThreads.contains(thread), "There is no thread %s.", Errors.quote(thread));
            return () -> comments.reply(thread, call.agent(), string(change, "body"));
        }
        List<String> ops = List.of("replace", "replace_all", "append", "set", "clear", "add", "move", "remove",
                "comment", "reply");
        require(ops.contains(op), "There is no op %s. The ops are %s.", Errors.quote(op), ops);
        Place place = Place.at(document, call.layout(), string(change, "path"));
        check(number, Conflicts.present(place));
        return switch (op) {
            case "replace" -> write(number, place,
                    change.get("find") instanceof JsonString find && !find.value().isEmpty()
                            ? new RichEdits.Replace(find.value(), string(change, "with"))
                            : new RichEdits.Fill(words(change, "with")));
            case "replace_all" ->
                    write(number, place,
                            new RichEdits.Rename(new Term(string(change, "find"), string(change, "with"))));
            case "append" -> write(number, place, new RichEdits.Append(words(change, "with"), isEmpty(place.text())));
            case "comment" -> comment(number, place, change);
            case "set" -> place.text() != null ? write(number, place, new RichEdits.Fill(words(change, "value")))
                    : set(number, place, Values.accepted(place.type(), value(change)), change);
            case "clear" -> set(number, place, null, change);
            default -> editRows(number, op, place, change);
        };
    }

    private static boolean isEmpty(@Nullable SharedString text) {
        return text != null && text.getText().isBlank();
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
                + comments.propose(target, label(target), call.agent(), body, proposal.from(), proposal.to(), group));
    }

    private Runnable comment(int number, Place place, JsonObject change) {
        Comments comments = comments(place.document());
        String body = string(change, "body");
        SharedString text = place.text();
        if (text != null && change.get("find") instanceof JsonString find && !find.value().isEmpty()) {
            String words = Replacements.spelling(text, find.value());
            Runnable add = () -> report(number, "thread " + comments.add(text, words, call.agent(), body));
            if (!call.layout().richTexts().contains(place.field()) || CharacterView.base(text).text.contains(words)) {
                return add;
            }
            CharacterView accepted = CharacterView.accepted(text);
            List<WordSearch.Range> found = new WordSearch(words).in(accepted.text);
            return found.size() != 1 ? () -> lastSteps.put(number, add)
                    : () -> report(number, "thread " + comments.add(text, accepted.position(found.getFirst().from()),
                            accepted.position(found.getFirst().to() - 1) + 1, call.agent(), body));
        }
        Target target = Fields.target(place);
        return () -> report(number, "thread " + comments.add(target, label(target), call.agent(), body));
    }

    private static String label(Target target) {
        return Errors.cut(target.field().isEmpty() ? target.part() : target.field(), MAX_LABEL);
    }

    private Runnable write(int number, Place place, RichEdits.Request request) {
        SharedString text = place.text();
        if (text == null) {
            throw Errors.invalid("%s is no text. Use set.", place.path());
        }
        if (call.layout().richTexts().contains(place.field())) {
            require(WriteScopes.allowSuggesting(call.scopes(), place.part().key()),
                    "Your user may not suggest changes of %s.", place.path());
            return () -> richTexts.computeIfAbsent(text, key -> new TreeMap<>()).put(number, request);
        }
        requireEditable(place);
        PlainEdits edits = plainTexts.computeIfAbsent(text, PlainEdits::new);
        tryInLatest(place.document().handle(text),
                latest -> requireCurrent(number, edits.applies(request, Replacements.plain(latest))));
        return () -> {
            String result = edits.apply(request);
            if (!result.isEmpty()) {
                report(number, result);
            }
        };
    }

    private void suggest(Handle handle, SharedString text, Map<Integer, RichEdits.Request> requests) {
        Supplier<String> ids = () -> group + "~" + suggestions++;
        RichEdits rewrite = new RichEdits(text, call.agent(), ids);
        requests.forEach((number, request) -> numbered(number, () -> rewrite.add(number, request)));
        Map<Integer, RichEdits.Outcome> outcomes = rewrite.store();
        outcomes.forEach((number, outcome) -> report(number, outcome.report()));
        tryInLatest(handle, latest -> {
            RichEdits again = new RichEdits(latest, call.agent(), ids);
            requests.forEach((number, request) -> {
                try {
                    again.add(number, request);
                } catch (IllegalArgumentException e) {
                    requireCurrent(number, false);
                }
            });
            again.store().forEach((number, outcome) -> requireCurrent(number,
                    outcome.effects().equals(Objects.requireNonNull(outcomes.get(number)).effects())));
        });
    }

    /* A merge would join the new words with those that another user has written in the same place. */
    private void tryInLatest(Handle text, Consumer<SharedString> trial) {
        checks.add(later -> {
            if (later.edited(text)) {
                trials.add(latest -> trial.accept(latest.channel(text.path(), SharedString.TYPE)));
            }
        });
    }

    private static void requireCurrent(int number, boolean applies) {
        numbered(number, () -> require(applies, "The text has changed at these words. Read it again."));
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
        report.put(number, "\nchanges[" + number + "]: " + result);
    }

    private static String string(JsonObject change, String name) {
        if (change.get(name) instanceof JsonString text) {
            return text.value();
        }
        throw Errors.invalid("The member \"%s\" must be a string.", name);
    }

    private static String words(JsonObject change, String name) {
        String words = string(change, name);
        require(!words.isBlank(), "The member \"%s\" has no words.", name);
        return words;
    }

    /* Spring AI leaves out members that are null, so clearing is an op of its own. */
    private static JsonValue value(JsonObject change) {
        return Objects.requireNonNullElse(change.get("value"), JsonNull.NULL);
    }
}
