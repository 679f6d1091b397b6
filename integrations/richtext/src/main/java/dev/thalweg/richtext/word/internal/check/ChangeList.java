package dev.thalweg.richtext.word.internal.check;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.word.WordFiles.Change;
import dev.thalweg.richtext.word.internal.check.Span.By;
import dev.thalweg.richtext.word.internal.check.Span.Kind;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Owner;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.HashMap;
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
    private static final String UNTRACKED = "untracked";
    private static final String THEIRS = "theirs";
    private static final String UNKNOWN = "unknown";

    private record Key(String kind, String clause, String author) {}

    private static final class Entry {
        final Key key;
        final StringBuilder before = new StringBuilder();
        final StringBuilder after = new StringBuilder();
        String side = UNKNOWN;

        Entry(Key key) {
            this.key = key;
        }
    }

    private final List<Entry> entries = new ArrayList<>();
    /* Those that the next span can continue. */
    private final Map<Key, Entry> open = new HashMap<>();
    /* Tells the sides, if they matter. */
    private final @Nullable PlainFile file;

    private ChangeList(@Nullable PlainFile file) {
        this.file = file;
    }

    /**
     * Returns the tracked changes of a redline, followed by the pending suggestions of the other side that it has
     * without tracking, because their own file did.
     *
     * @param theirs selects the ids of their suggestions in the text
     */
    public static List<Change> of(PlainFile redline, FlatText text, Predicate<String> theirs) {
        List<Change> tracked = list(redline, redline.spans, span -> span.kind() != Kind.REFERENCE, id -> true);
        Map<String, List<Change>> byClause = list(null, redline.spans, span -> span.kind() == Kind.WORDS, id -> true)
                .stream()
                .filter(each -> each.kind().equals(TEXT)).collect(Collectors.groupingBy(Change::clause));
        Stream<Change> untracked = list(null, PlainText.read(text, Set.of()), span -> span.kind() == Kind.WORDS, theirs)
                .stream()
                .filter(each -> each.kind().equals(TEXT)
                        && !isAmong(each, byClause.getOrDefault(each.clause(), List.of())))
                .map(each -> new Change(UNTRACKED, each.clause(), each.author(), THEIRS, each.before(), each.after()));
        return Stream.concat(tracked.stream(), untracked).toList();
    }

    private static boolean isAmong(Change change, List<Change> others) {
        return Stream.<Function<Change, String>>of(Change::before, Change::after).allMatch(side -> Wording
                .squeezed(others.stream().map(side).collect(Collectors.joining()))
                .contains(Wording.squeezed(side.apply(change))));
    }

    private static List<Change> list(@Nullable PlainFile file, List<Span> spans, Predicate<Span> listed,
            Predicate<String> ids) {
        ChangeList list = new ChangeList(file);
        spans.stream().filter(listed).forEach(span -> list.add(span, ids));
        return list.entries.stream().map(each -> new Change(each.key.kind, each.key.clause, each.key.author, each.side,
                each.before.toString(), each.after.toString())).toList();
    }

    private void add(Span span, Predicate<String> ids) {
        By insertion = span.tracked().insertion();
        By deletion = span.tracked().deletion();
        By format = span.tracked().format();
        if (insertion != null && ids.test(insertion.id())) {
            entry(TEXT, span, insertion, Tags::insertion).after.append(span.words());
        }
        if (deletion != null && ids.test(deletion.id())) {
            entry(TEXT, span, deletion, Tags::deletion).before.append(span.words());
        }
        if (insertion == null && deletion == null) {
            open.keySet().removeIf(key -> !span.words().isEmpty() && (format == null || key.kind.equals(TEXT)));
            if (format != null) {
                Entry entry = entry(FORMAT, span, format, attributes -> Tags.first(attributes, SuggestionKeys.FORMAT));
                entry.before.append(span.words());
                entry.after.append(span.words());
            }
        }
    }

    private Entry entry(String kind, Span span, By by, Function<JsonObject, @Nullable JsonObject> tag) {
        Owner owner = file == null ? Owner.UNKNOWN : file.owner(span, tag);
        String side = owner == Owner.UNKNOWN ? UNKNOWN : owner == Owner.OURS ? "ours" : THEIRS;
        Key key = new Key(kind, span.clause(), by.author());
        Entry entry = open.get(key);
        // Word can give both sides one name.
        if (entry == null || (!entry.side.equals(side) && !entry.side.equals(UNKNOWN) && !side.equals(UNKNOWN))) {
            entry = new Entry(key);
            entries.add(entry);
            open.put(key, entry);
        }
        entry.side = side.equals(UNKNOWN) ? entry.side : side;
        return entry;
    }
}
