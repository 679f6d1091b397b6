package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.write.Snapshot;
import dev.thalweg.rules.Change;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells from the history which characters of a suggestion have come from its author. These are the ones of the edit that
 * has made it, and of later edits of that user. They remain the author's when others move them or undo their removal.
 */
public final class SuggestionHistory {
    /** A character, with the ids of the suggestions whose authors have inserted or struck it. */
    private static final class Letter {
        final char character;
        Set<String> authored = Set.of();

        Letter(char character) {
            this.character = character;
        }

        void set(String id, boolean isAuthored) {
            authored = Stream.concat(authored.stream().filter(other -> !other.equals(id)),
                    Stream.ofNullable(isAuthored ? id : null)).collect(Collectors.toUnmodifiableSet());
        }
    }

    /* It stands for all characters that have had no tag, and never changes. */
    private static final Letter PLAIN = new Letter(' ');

    private final List<Letter> letters = new ArrayList<>();
    private final Predicate<String> isOfFile;
    /* For each suggestion, the users who write for its author. A backend does so only when it merges a file. */
    private final Map<String, Set<String>> writers = new HashMap<>();
    /* By the id of a suggestion and the words that one edit has removed of it: which of them were the author's. */
    private final Map<List<String>, List<Boolean>> removals = new HashMap<>();
    private Predicate<String> incomplete = id -> true;

    private SuggestionHistory(Predicate<String> isOfFile) {
        this.isOfFile = isOfFile;
    }

    /**
     * Reads the history up to a snapshot, from the first of some points that it still has.
     *
     * @param points   those of the stored files, ascending
     * @param isOfFile selects the ids of the suggestions that a received file has added
     */
    public static SuggestionHistory read(Exports exports, List<Integer> points, Snapshot now, Handle text,
            Predicate<String> isOfFile) {
        SuggestionHistory history = new SuggestionHistory(isOfFile);
        for (int point : points) {
            FlatText start;
            try {
                start = exports.at(point, true, false).stored;
            } catch (ServiceException e) {
                if (e.failure().code() != 410) {
                    throw e;
                }
                continue;
            }
            history.begin(start);
            Set<String> older = point == points.getFirst() ? Set.of() : Set.copyOf(history.writers.keySet());
            if (point < now.origin.point()) {
                exports.client().changes(exports.id(), point, now.origin.point()).join()
                        .forEach(edit -> history.new Edit(edit.user().id()).apply(edit, text));
            }
            // The lengths differ if the text has been replaced by another string.
            if (history.letters.size() == now.stored.length()) {
                history.incomplete = older::contains;
                return history;
            }
            break;
        }
        return new SuggestionHistory(isOfFile);
    }

    /** Returns the changes of the characters of a string. An edit has them once for each place that refers to it. */
    public static List<Change> changesOf(StoredEdit edit, Handle text) {
        List<Change> all = edit.changes().stream()
                .filter(change -> text.equals(change.structure()) && !change.listsContent() && change.position() >= 0)
                .toList();
        return all.stream().filter(change -> change.part().equals(all.getFirst().part())
                && change.path().equals(all.getFirst().path())).toList();
    }

    /** Returns whether the history lacks the beginning of a suggestion, so that others may have added to it before. */
    public boolean isIncomplete(String id) {
        return incomplete.test(id);
    }

    /** Returns whether a user other than the author of a suggestion has given a character its tag. */
    public boolean isFromOthers(int at, String id) {
        return at < letters.size() && !letters.get(at).authored.contains(id);
    }

    private void begin(FlatText text) {
        for (int at = 0; at < text.length(); at++) {
            List<JsonObject> tags = tags(text.attributes(at));
            Letter letter = tags.isEmpty() ? PLAIN : new Letter(text.charAt(at));
            for (JsonObject tag : tags) {
                writers.putIfAbsent(SuggestionKeys.id(tag), Set.of());
                letter.set(SuggestionKeys.id(tag), true);
            }
            letters.add(letter);
        }
    }

    private static List<JsonObject> tags(JsonObject attributes) {
        return !SuggestionKeys.hasReserved(attributes) ? List.of()
                : Stream.concat(Stream.ofNullable(Tags.insertion(attributes)), Tags.deletions(attributes).stream())
                        .toList();
    }

    /** Applies what one user has changed at once. */
    private final class Edit {
        private final String user;
        private final Set<String> made = new HashSet<>();
        /* By the ids of suggestions of others: the words that it inserts and removes, and the rests of divided words. */
        private final Map<String, List<Letter>> inserted = new HashMap<>();
        private final Map<String, List<Letter>> removed = new HashMap<>();
        private final Map<String, List<Letter>> shortened = new HashMap<>();
        /* How many characters it inserts or formats. */
        private int written;

        Edit(String user) {
            this.user = user;
        }

        void apply(StoredEdit edit, Handle text) {
            changesOf(edit, text).forEach(this::apply);
            removed.forEach((id, words) -> removals.put(key(id, words),
                    words.stream().map(letter -> letter.authored.contains(id)).toList()));
            shortened.forEach((id, rests) -> rests.forEach(letter -> letter.set(id, false)));
            inserted.forEach((id, words) -> {
                // A single character is typed, even if an equal one was deleted before.
                List<Boolean> before = written == 1 ? List.of() : removals.getOrDefault(key(id, words), List.of());
                for (int i = 0; i < before.size(); i++) {
                    words.get(i).set(id, before.get(i));
                }
            });
        }

        private static List<String> key(String id, List<Letter> words) {
            return List.of(id,
                    words.stream().map(each -> String.valueOf(each.character)).collect(Collectors.joining()));
        }

        private void apply(Change change) {
            JsonObject before = change.before() instanceof JsonObject json ? json : JsonObject.EMPTY;
            JsonObject after = change.after() instanceof JsonObject json ? json : JsonObject.EMPTY;
            String words = Attributes.string(change.kind() == Change.Kind.REMOVE ? before : after, "text",
                    Schema.MARKER);
            List<JsonObject> had = tags(Attributes.object(before, "properties"));
            List<JsonObject> has = tags(Attributes.object(after, "properties"));
            int from = change.position();
            if (change.kind() == Change.Kind.INSERT && from <= letters.size()) {
                letters.addAll(from, words.chars().mapToObj(each -> PLAIN).toList());
            }
            if (from + words.length() > letters.size()) {
                return;
            }
            List<Letter> range = letters.subList(from, from + words.length());
            if (change.kind() == Change.Kind.REMOVE) {
                for (JsonObject tag : had.stream().filter(each -> !isAuthor(each)).toList()) {
                    collect(removed, SuggestionKeys.id(tag), range);
                    if (tag.equals(Tags.insertion(Attributes.object(before, "properties")))) {
                        shorten(SuggestionKeys.id(tag), from - 1, words.charAt(0));
                        shorten(SuggestionKeys.id(tag), from + words.length(), words.charAt(words.length() - 1));
                    }
                }
                range.clear();
                return;
            }
            written += words.length();
            for (int i = 0; !has.isEmpty() && i < range.size(); i++) {
                range.set(i, range.get(i).equals(PLAIN) ? new Letter(words.charAt(i)) : range.get(i));
            }
            for (JsonObject tag : has.stream().filter(each -> !had.contains(each)).toList()) {
                if (isAuthor(tag)) {
                    range.forEach(letter -> letter.set(SuggestionKeys.id(tag), true));
                } else if (change.kind() == Change.Kind.INSERT) {
                    collect(inserted, SuggestionKeys.id(tag), range);
                }
            }
        }

        private boolean isAuthor(JsonObject tag) {
            String id = SuggestionKeys.id(tag);
            if (writers.putIfAbsent(id, isOfFile.test(id) ? Set.of() : Set.of(user)) == null) {
                made.add(id);
            }
            return made.contains(id) || user.equals(SuggestionKeys.author(tag))
                    || writers.getOrDefault(id, Set.of()).contains(user);
        }

        /* A move can lose the bounds of paragraphs. */
        private static void collect(Map<String, List<Letter>> all, String id, List<Letter> range) {
            range.stream().filter(letter -> letter.character != '\n' && letter.character != Schema.MARKER.charAt(0))
                    .forEach(all.computeIfAbsent(id, absent -> new ArrayList<>())::add);
        }

        /* The rest of "unlimited" or of "1,500" is another word. */
        private void shorten(String id, int neighbour, char edge) {
            Letter rest = neighbour < 0 || neighbour >= letters.size() ? PLAIN : letters.get(neighbour);
            if (Character.isDigit(rest.character) ? !Character.isWhitespace(edge)
                    : Character.isLetter(rest.character) && Character.isLetterOrDigit(edge)) {
                shortened.computeIfAbsent(id, absent -> new ArrayList<>()).add(rest);
            }
        }
    }
}
