package dev.thalweg.jvm.comments;

import dev.thalweg.container.Container;
import dev.thalweg.container.Resolved;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.rules.Change;
import dev.thalweg.text.internal.SuggestionKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the events of the mentions and suggestions in the strings of a document. */
final class TextReviews {
    /** What a character says about a suggestion. */
    record Tag(Handle text, String id, Author author) {}

    /** A change of some characters. Attributes are empty where the characters do not exist. */
    private record Step(Change.Kind kind, int position, int length, JsonObject before, JsonObject after) {
        boolean removes() {
            return kind == Change.Kind.REMOVE;
        }

        int growth() {
            return kind == Change.Kind.INSERT ? length : removes() ? -length : 0;
        }

        boolean addsMention() {
            TextMention mention = TextMention.read(after);
            return mention != null && !mention.equals(TextMention.read(before));
        }
    }

    /** Where a string is in the document, as in a {@link Change}. */
    record Place(String part, List<String> path, List<String> identifiers) {
        static final Place NONE = new Place("", List.of(), List.of());
    }

    /** The numbers of equal mentions, and of tagged characters by suggestion. */
    private record Counts(Map<TextMention, Integer> mentions, Map<String, Integer> tags) {}

    private final DocumentReviews events;
    private final Container container;
    /* Tells this document from an earlier one with the same id, whose strings had the same handles. */
    private final String created;
    private final Map<Handle, Counts> counts = new HashMap<>();
    /* The suggestions that have been decided since the last delivery. */
    private final Set<String> decided = new HashSet<>();
    /* These two have the strings that have been edited since then. */
    private final Map<Handle, Place> places = new HashMap<>();
    private final Map<Handle, MentionExcerpts> excerpts = new HashMap<>();
    /* The numbers of the mentions with a key in all strings together. */
    private final Map<TextMention, Integer> copies = new HashMap<>();
    private final KnownMentions.InDocument known;
    /* The sequence number of the edit that is being read. */
    private int point;

    TextReviews(DocumentReviews events, Container container, Instant created, KnownMentions.InDocument known) {
        this.events = events;
        this.container = container;
        this.created = created.toString();
        this.known = known;
    }

    void start() {
        container.observeObjects(object -> {
            if (object instanceof SharedString string) {
                readContent(string);
            }
        }).cancel();
        copies.forEach(known::existed);
    }

    void delivered() {
        decided.clear();
        places.clear();
        excerpts.clear();
    }

    void edited(int sequenceNumber, List<Change> changes) {
        point = sequenceNumber;
        Map<Handle, List<Change>> byText = new LinkedHashMap<>();
        for (Change change : changes) {
            Handle text = change.structure();
            if (text != null && change.position() >= 0) {
                byText.computeIfAbsent(text, handle -> new ArrayList<>()).add(change);
            }
        }
        byText.forEach((text, own) -> {
            if (!(container.resolve(text) instanceof Resolved.Structure found
                    && found.object() instanceof SharedString string)) {
                return;
            }
            // The changes of a string are listed once for each place that refers to it.
            Change first = own.getFirst();
            List<Step> steps = own.stream().filter(change -> !change.listsContent()
                    && change.part().equals(first.part()) && change.path().equals(first.path()))
                    .map(TextReviews::step).toList();
            places.put(text, new Place(first.part(), List.copyOf(first.path()), List.copyOf(first.identifiers())));
            readDecisions(text, steps);
            if (own.stream().anyMatch(Change::listsContent)) {
                excerpts.put(text, new MentionExcerpts(string));
                readContent(string);
            } else {
                MentionExcerpts words = excerpts.computeIfAbsent(text, handle -> new MentionExcerpts(string));
                steps.forEach(step -> words.changed(step.position(), step.growth(), step.addsMention()));
                read(text, steps, counts.getOrDefault(text, new Counts(new HashMap<>(), new HashMap<>())));
            }
        });
    }

    private static Step step(Change change) {
        JsonValue content = change.after() == null ? change.before() : change.after();
        int length = content instanceof JsonObject json && json.get("text") instanceof JsonString text
                ? text.value().length() : 1;
        return new Step(change.kind(), change.position(), length, attributes(change.before()),
                attributes(change.after()));
    }

    private static JsonObject attributes(@Nullable JsonValue content) {
        return content instanceof JsonObject json && json.get("properties") instanceof JsonObject properties
                ? properties : JsonObject.EMPTY;
    }

    private void readContent(SharedString string) {
        List<Step> steps = new ArrayList<>();
        int position = 0;
        for (Segment segment : string.getSegments(0, string.getLength())) {
            steps.add(new Step(Change.Kind.INSERT, position, segment.length(), JsonObject.EMPTY, segment.properties()));
            position += segment.length();
        }
        Counts earlier = counts.get(container.handle(string));
        if (earlier != null) {
            earlier.mentions().forEach((mention, number) -> countCopies(mention, -number));
        }
        read(container.handle(string), steps, new Counts(new HashMap<>(), new HashMap<>()));
    }

    /* Only what the steps add in sum is new. So moving a mention or typing in a suggestion is no event. */
    private void read(Handle text, List<Step> steps, Counts now) {
        Map<TextMention, Integer> mentions = new LinkedHashMap<>();
        Map<TextMention, Author> users = new HashMap<>();
        Map<String, Integer> tags = new LinkedHashMap<>();
        Map<String, JsonObject> added = new HashMap<>();
        for (Step step : steps) {
            TextMention gone = TextMention.read(step.before());
            TextMention mention = TextMention.read(step.after());
            if (gone != null) {
                mentions.merge(gone, -1, Integer::sum);
            }
            if (mention != null) {
                mentions.merge(mention, 1, Integer::sum);
                users.put(mention, new Author(mention.userId(), TextMention.label(step.after())));
            }
            tags(step.before()).values()
                    .forEach(tag -> tags.merge(SuggestionKeys.id(tag), -step.length(), Integer::sum));
            for (JsonObject tag : tags(step.after()).values()) {
                tags.merge(SuggestionKeys.id(tag), step.length(), Integer::sum);
                added.put(SuggestionKeys.id(tag), tag);
            }
        }
        mentions.forEach((mention, more) -> {
            countCopies(mention, more);
            int total = now.mentions().merge(mention, more, Integer::sum);
            for (int number = total - more + 1; number <= total; number++) {
                mention(text, mention, Objects.requireNonNull(users.get(mention)), number);
            }
        });
        Set<String> undone = namedByDecisions(steps);
        tags.forEach((id, more) -> {
            boolean isNew = now.tags().merge(id, more, Integer::sum).equals(more) && more > 0;
            now.tags().remove(id, 0);
            if (more > 0 && undone.contains(id)) {
                events.undone(List.of("accepted", id));
                events.undone(List.of("declined", id));
            } else if (isNew) {
                suggestion(text, Objects.requireNonNull(added.get(id)));
            }
        });
        counts.put(text, now);
    }

    private void countCopies(TextMention mention, int more) {
        if (mention.hasKey()) {
            copies.merge(mention, more, Integer::sum);
        }
    }

    private void mention(Handle text, TextMention mention, Author user, int number) {
        int added = point;
        DocumentReviews.Event event = origin -> {
            boolean moved = mention.hasKey() && copies.getOrDefault(mention, 0) <= known.count(mention);
            return moved || Objects.requireNonNull(counts.get(text)).mentions().getOrDefault(mention, 0) < number ? null
                    : new ReviewEvent.Mentioned(origin, user, text, Objects.requireNonNull(places.get(text)),
                            Objects.requireNonNull(excerpts.get(text)).of(mention, number));
        };
        events.found(List.of("mention", created, text.path(), user.id(), mention.key(), Integer.toString(number)), null,
                event, () -> {
                    if (mention.hasKey()) {
                        known.add(mention, added);
                    }
                });
    }

    private void suggestion(Handle text, JsonObject stored) {
        Tag tag = tag(text, stored);
        events.found(List.of("suggestion", tag.id()),
                stored.get("time") instanceof JsonNumber time ? Instant.ofEpochMilli((long) time.value()) : null,
                origin -> decided.contains(tag.id()) || Objects.requireNonNull(counts.get(text)).tags()
                        .containsKey(tag.id()) ? new ReviewEvent.Suggested(origin, tag) : null);
    }

    /* A decision does not say which one it is. That follows from what happens to the characters that lose their tags. */
    private void readDecisions(Handle text, List<Step> steps) {
        Set<String> named = namedByDecisions(steps);
        Map<Tag, Boolean> certain = new LinkedHashMap<>();
        Map<Tag, Boolean> likely = new LinkedHashMap<>();
        for (Step step : named.isEmpty() ? List.<Step>of() : steps) {
            Map<String, JsonObject> lost = tags(step.before());
            lost.entrySet().removeIf(each -> !named.contains(SuggestionKeys.id(each.getValue()))
                    || step.after().has(each.getKey()) || !step.before().has(SuggestionKeys.DECIDED));
            lost.forEach((key, tag) -> {
                boolean formats = key.startsWith(SuggestionKeys.FORMAT);
                boolean accepted = formats
                        ? orNull(step.after().get(key.substring(SuggestionKeys.FORMAT.length())))
                                .equals(orNull(tag.get("after")))
                        : step.removes() != key.equals(SuggestionKeys.INSERTION);
                // A character with several tags can be removed for any of them.
                boolean doubtful = step.removes() ? formats || lost.size() > 1
                        : SuggestionKeys.pendingTag(step.before(), key) == null;
                (doubtful ? likely : certain).putIfAbsent(tag(text, tag), accepted);
            });
        }
        // One edit usually accepts all its suggestions, or declines all.
        Boolean common = certain.values().stream().findFirst().orElse(null);
        likely.forEach((tag, accepted) -> certain.putIfAbsent(tag, common == null ? accepted : common));
        Set<String> reported = new HashSet<>();
        certain.forEach((tag, accepted) -> {
            if (reported.add(tag.id())) {
                decided.add(tag.id());
                events.found(List.of(accepted ? "accepted" : "declined", tag.id()), null,
                        origin -> new ReviewEvent.Decided(origin, tag, accepted));
            }
        });
    }

    /* Authors and restores set the key of a decision too, but without a length. */
    private static Set<String> namedByDecisions(List<Step> steps) {
        Set<String> ids = new HashSet<>();
        for (Step step : steps) {
            if (step.after().get(SuggestionKeys.DECIDED) instanceof JsonObject value && value.has("length")) {
                ids.add(SuggestionKeys.id(value));
            }
        }
        return ids;
    }

    /** Returns the id of the user whose pending suggestion a thread is about. The thread must have its words. */
    static Optional<String> suggester(SharedString text, CommentThread thread) {
        int dot = thread.id().indexOf('.');
        if (dot < 0) {
            return Optional.empty();
        }
        String id = thread.id().substring(0, dot).replace("%2e", ".").replace("%2f", "/").replace("%25", "%");
        return text.getSegments(thread.from(), thread.to()).stream()
                .flatMap(segment -> tags(segment.properties()).values().stream())
                .filter(tag -> SuggestionKeys.id(tag).equals(id)).map(SuggestionKeys::author).findFirst();
    }

    private static Map<String, JsonObject> tags(JsonObject attributes) {
        Map<String, JsonObject> tags = new LinkedHashMap<>();
        for (int i = 0; i < attributes.size(); i++) {
            JsonObject tag = SuggestionKeys.tag(attributes, attributes.name(i));
            if (tag != null) {
                tags.put(attributes.name(i), tag);
            }
        }
        return tags;
    }

    private static Tag tag(Handle text, JsonObject tag) {
        return new Tag(text, SuggestionKeys.id(tag),
                new Author(SuggestionKeys.author(tag), tag.get("name") instanceof JsonString name ? name.value() : ""));
    }

    private static JsonValue orNull(@Nullable JsonValue value) {
        return value == null ? JsonNull.NULL : value;
    }
}
