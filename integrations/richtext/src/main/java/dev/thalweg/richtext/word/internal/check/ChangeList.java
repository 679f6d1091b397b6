package dev.thalweg.richtext.word.internal.check;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.word.WordFiles.Change;
import dev.thalweg.richtext.word.internal.check.Span.By;
import dev.thalweg.richtext.word.internal.check.Span.Kind;
import dev.thalweg.richtext.word.internal.read.ChangeKind;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Owner;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.redline.OwnWords;
import dev.thalweg.richtext.word.internal.store.ChangeOwners;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists what is not agreed in a file. The adjacent changes of one author in one clause are one entry. */
public final class ChangeList {
    private static final String TEXT = "text";
    private static final String FORMAT = "format";
    static final String UNTRACKED = "untracked";
    static final String THEIRS = "theirs";
    private static final String OURS = "ours";
    private static final String UNKNOWN = "unknown";

    /** @param counters whether it strikes inserted words, which would read as one with the words before them */
    private record Key(String kind, String clause, String author, boolean counters) {}

    private static final class Entry {
        final Key key;
        final StringBuilder before = new StringBuilder();
        final StringBuilder after = new StringBuilder();
        /* Null until one of its spans has an owner. */
        @Nullable
        String side;

        Entry(Key key) {
            this.key = key;
        }
    }

    private final List<Entry> entries = new ArrayList<>();
    /* The entries that the next span can continue. */
    private final Map<Key, Entry> open = new HashMap<>();
    /* Tells the sides, if they matter. */
    private final @Nullable PlainFile file;
    /*
     * The sides of the suggestions by their ids. A redline also writes those of others as ours. The table that it replaces
     * for a suggested column has only the signature of that suggestion, which is a key, too.
     */
    private final Map<String, String> sides;

    private ChangeList(@Nullable PlainFile file, Map<String, String> sides) {
        this.file = file;
        this.sides = sides;
    }

    /**
     * Returns the tracked changes of a redline, followed by the pending suggestions of the other side that it has
     * without tracking, because their own file did.
     *
     * @param theirs  selects the ids of their suggestions in the text
     * @param senders selects the ids of the users who have sent their files, and who can belong to either side
     */
    public static List<Change> of(PlainFile redline, FlatText text, Predicate<String> theirs,
            Predicate<String> senders) {
        Map<String, String> sides = new HashMap<>();
        ChangeKind.visit(text, (at, kind, tag) -> sides.computeIfAbsent(SuggestionKeys.id(tag),
                id -> theirs.test(id) ? THEIRS : senders.test(SuggestionKeys.author(tag)) ? UNKNOWN : OURS));
        sides.put(OwnWords.ID, OURS);
        ChangeKind.visit(text, (at, kind, tag) -> {
            if (text.startsBlock(at) && Entries.cellDepth(Entries.of(text.attributes(at))) > 0) {
                sides.put(Tags.signature(tag), sides.getOrDefault(SuggestionKeys.id(tag), OURS));
            }
        });
        Set<String> written = new HashSet<>();
        ChangeKind.visit(redline.content.text, (at, kind, tag) -> written.add(suggestionOf(tag)));
        List<Change> changes = new ArrayList<>(
                new ChangeList(redline, sides).list(redline.spans, span -> span.kind() != Kind.REFERENCE, id -> true));
        Map<String, List<Change>> byClause = words(redline.spans, span -> span.kind() == Kind.WORDS, id -> true)
                .collect(Collectors.groupingBy(Change::clause));
        List<Span> spans = PlainText.read(text);
        Predicate<String> unwritten = theirs.and(id -> !written.contains(id));
        // A redline never has struck words as if they were agreed.
        Predicate<Span> struckOffer = span -> {
            By insertion = span.tracked().insertion();
            return span.isDeleted() && insertion != null && theirs.test(insertion.id());
        };
        Predicate<Span> listed = struckOffer.negate().and(
                span -> span.kind() == Kind.WORDS || (span.kind() == Kind.REFERENCE && span.isOfSuggestion(unwritten)));
        // An untracked "not" is not shown by a tracked "notice" in its clause.
        Set<Change> absent = words(spans, listed, unwritten).filter(each -> !(each.before() + each.after()).isBlank())
                .collect(Collectors.toSet());
        words(spans, listed, theirs)
                .filter(each -> absent.contains(each)
                        || !isAmong(each, byClause.getOrDefault(each.clause(), List.of())))
                .map(each -> new Change(UNTRACKED, each.clause(), each.author(), THEIRS, each.before(), each.after()))
                .forEach(changes::add);
        changes.addAll(UntrackedFormats.of(text, spans, theirs, written));
        return changes;
    }

    private static String suggestionOf(JsonObject tag) {
        return Attributes.string(tag, ChangeOwners.SUGGESTION, "");
    }

    private static Stream<Change> words(List<Span> spans, Predicate<Span> listed, Predicate<String> ids) {
        return new ChangeList(null, Map.of()).list(spans, listed, ids).stream()
                .filter(each -> each.kind().equals(TEXT));
    }

    /* The file also has the words that we have deleted from a suggestion. */
    private static boolean isAmong(Change change, List<Change> others) {
        return Stream.<Function<Change, String>>of(Change::before, Change::after).allMatch(side -> {
            String tracked = Wording.squeezed(others.stream().map(side).collect(Collectors.joining()));
            int from = 0;
            for (String word : Wording.words(side.apply(change))) {
                int found = tracked.indexOf(word, from);
                if (found < 0) {
                    return false;
                }
                from = found + word.length();
            }
            return true;
        });
    }

    private List<Change> list(List<Span> spans, Predicate<Span> listed, Predicate<String> ids) {
        spans.stream().filter(listed).forEach(span -> add(span, ids));
        return entries.stream().map(each -> new Change(each.key.kind, each.key.clause, each.key.author,
                each.side == null ? UNKNOWN : each.side, each.before.toString(), each.after.toString())).toList();
    }

    private void add(Span span, Predicate<String> ids) {
        By insertion = span.tracked().insertion();
        By deletion = span.tracked().deletion();
        By format = span.tracked().format();
        if (insertion != null && ids.test(insertion.id())) {
            Key own = key(TEXT, span, insertion, false);
            Key counter = key(TEXT, span, insertion, true);
            boolean counters = open.containsKey(counter) && (!open.containsKey(own) || hasInserted(own));
            entry(counters ? counter : own, span, Tags::insertion).after.append(span.words());
        }
        if (deletion != null && ids.test(deletion.id())) {
            Key key = key(TEXT, span, deletion, file != null && insertion != null);
            if (key.counters && hasInserted(key)) {
                open.remove(key);
            }
            entry(key, span, Tags::deletion).before.append(span.words());
        }
        if (insertion == null && deletion == null) {
            open.keySet().removeIf(key -> !span.words().isEmpty() && (format == null || key.kind.equals(TEXT)));
            if (format != null) {
                Entry entry = entry(key(FORMAT, span, format, false), span,
                        attributes -> Tags.first(attributes, SuggestionKeys.FORMAT));
                entry.before.append(span.words());
                entry.after.append(span.words());
            }
        }
    }

    private static Key key(String kind, Span span, By by, boolean counters) {
        return new Key(kind, span.clause(), by.author(), counters);
    }

    private boolean hasInserted(Key key) {
        Entry entry = open.get(key);
        return entry != null && !entry.after.isEmpty();
    }

    private Entry entry(Key key, Span span, Function<JsonObject, @Nullable JsonObject> tag) {
        JsonObject change = file == null ? JsonObject.EMPTY : file.tag(span, tag);
        String side = switch (Owner.of(change)) {
            case OURS -> sides.getOrDefault(suggestionOf(change), sides.getOrDefault(Tags.signature(change), OURS));
            case THEIRS, DISPUTED -> THEIRS;
            case UNKNOWN -> null;
        };
        Entry entry = open.get(key);
        // Word can give both sides one name.
        if (entry == null || (entry.side != null && side != null && !entry.side.equals(side))) {
            entry = new Entry(key);
            entries.add(entry);
            open.put(key, entry);
        }
        entry.side = side == null ? entry.side : side;
        return entry;
    }
}
