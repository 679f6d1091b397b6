package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.CellKeys;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Parts;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.WordFiles;
import dev.thalweg.richtext.word.internal.read.ChangeKind;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.review.Proposal.Delete;
import dev.thalweg.richtext.word.internal.review.Proposal.Format;
import dev.thalweg.richtext.word.internal.review.Proposal.Insert;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.Delta;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Places proposals in the present text, and finds their conflicts. It only adds tagged characters and tags, and takes the
 * earlier values of formats from the present text, so the base stays as it is.
 */
final class Rebase {
    private static final int MAX_WORD = 20;

    private record Insertion(int position, Insert step, JsonObject attributes) {}

    final List<WordFiles.Conflict> conflicts = new ArrayList<>();
    /** The ids of the proposals that change something. */
    final Set<String> suggested = new HashSet<>();
    /** The pending suggestions whose deletions a tracked change of the same author takes over. */
    final Set<String> superseded = new HashSet<>();
    final Repetitions repetitions;
    private final Comparison comparison;
    private final FlatText stored;
    private final FlatText present;
    private final int[] storedToPresent;
    private final Predicate<String> revisable;
    private final BitSet remaining = new BitSet();
    private final List<Insertion> insertions = new ArrayList<>();
    private final JsonObject[] annotations;
    /* After the edits: the position of each present and each inserted returned character. */
    private final int[] presentToResult;
    private final int[] returnedToResult;
    private final Map<String, Integer> starts = new HashMap<>();
    private final Map<String, Integer> ends = new HashMap<>();
    private final FlatText result = new FlatText();

    Rebase(Comparison comparison, FlatText present, int[] storedToPresent, Predicate<String> revisable) {
        this.revisable = revisable;
        this.comparison = comparison;
        this.present = present;
        this.storedToPresent = storedToPresent;
        stored = comparison.snapshot.stored;
        IntStream.range(0, storedToPresent.length).filter(at -> storedToPresent[at] != Diff.NONE)
                .forEach(remaining::set);
        repetitions = new Repetitions(comparison, present, storedToPresent, remaining);
        annotations = new JsonObject[present.length()];
        Arrays.fill(annotations, JsonObject.EMPTY);
        presentToResult = new int[present.length()];
        returnedToResult = Diff.unmatched(comparison.returned.length());
    }

    /** @param storable gives inserted characters their attachments and the tags of their deletions */
    void add(Proposal proposal, JsonObject tag, UnaryOperator<JsonObject> storable) {
        String id = SuggestionKeys.id(tag);
        boolean replaces = proposal.insertions().findAny().isPresent();
        boolean conflict = false;
        StringBuilder before = new StringBuilder();
        StringBuilder after = new StringBuilder();
        for (Proposal.Step step : proposal.steps) {
            String words = stored.words(step.from(), step.to());
            before.append(words);
            conflict |= switch (step) {
                case Insert insert -> {
                    after.append(comparison.returned.words(insert.returnedFrom(), insert.returnedTo()));
                    if (wouldEnterOtherCell(insert.from())) {
                        yield true;
                    }
                    suggested.add(id);
                    yield insert(insert, storable.apply(insert.attributes()).with(SuggestionKeys.INSERTION, tag));
                }
                case Delete delete -> {
                    if (replaces) {
                        deleteReplacement(delete, tag);
                        counterRivals(delete, tag);
                    }
                    yield delete(delete, tag);
                }
                case Format format -> {
                    after.append(words);
                    yield format(format, tag);
                }
            };
        }
        if (conflict) {
            conflicts.add(new WordFiles.Conflict(suggested.contains(id) ? id : null,
                    new Author(SuggestionKeys.author(tag), Tags.name(tag)), before.toString(), after.toString()));
        }
    }

    /* Returns whether a character has been deleted since the export, or a user has suggested that. */
    private boolean isGone(int at) {
        return at >= 0 && at < storedToPresent.length && Tags.deletion(stored.attributes(at)) == null
                && (!remaining.get(at) || Tags.deletion(present.attributes(storedToPresent[at])) != null);
    }

    /* Words whose paragraph is gone join the containers of the previous one, and would read as the value of that cell. */
    private boolean wouldEnterOtherCell(int place) {
        int previous = remaining.previousSetBit(place - 1);
        if (previous == place - 1 || remaining.get(place) || stored.charAt(place - 1) == '\n') {
            return false;
        }
        int start = stored.lineStart(place);
        return previous < start && !remaining.get(stored.lineEnd(place))
                && (isInCell(start) || (previous >= 0 && isInCell(stored.lineStart(previous))));
    }

    private boolean isInCell(int start) {
        return Entries.cellDepth(Entries.of(stored.attributes(start))) > 0;
    }

    /* This method, delete and format return whether there is a conflict. */
    private boolean insert(Insert step, JsonObject attributes) {
        int repeated = repetitions.positionOf(step.returnedFrom() - 1);
        if (repeated != Diff.NONE) {
            insertions.add(new Insertion(repeated + 1, step, attributes));
            return false;
        }
        int previous = remaining.previousSetBit(step.from() - 1);
        int next = remaining.nextSetBit(step.from());
        int earliest = previous < 0 ? 0 : storedToPresent[previous] + 1;
        int latest = next < 0 ? present.length() : storedToPresent[next];
        Insertion last = insertions.isEmpty() ? null : insertions.getLast();
        if (last != null && last.step.from() == step.from()) {
            insertions.add(new Insertion(last.position, step, attributes));
            return isGone(step.from() - 1) && isGone(step.from());
        }
        // What others have typed at the end of a paragraph stays in it, and a new block does not split a joined one.
        boolean block = comparison.returned.isBoundary(step.returnedFrom());
        int position = earliest < latest && !block && Tags.deletion(annotations[latest - 1]) != null ? latest
                : earliest;
        if (comparison.returned.charAt(step.returnedFrom()) == '\n') {
            position = Math.min(latest, present.lineEnd(earliest));
        } else if (block && previous < step.from() - 1 && earliest > 0) {
            position = Math.min(present.length(), present.lineEnd(earliest - 1) + 1);
        }
        insertions.add(new Insertion(position, step, attributes));
        return (isGone(step.from() - 1) && isGone(step.from()))
                || (!block && earliest < latest && !present.isBoundary(earliest));
    }

    private boolean delete(Delete step, JsonObject tag) {
        JsonObject deletion = Tags.withDeletion(JsonObject.EMPTY, tag);
        int keptEnd = Diff.NONE;
        boolean conflict = isRestOfWordGone(step.from(), -1) || isRestOfWordGone(step.to() - 1, 1);
        for (int at = step.from(); at < step.to(); at++) {
            conflict |= isGone(at) || (at > step.from() && storedToPresent[at] != storedToPresent[at - 1] + 1);
            boolean grown = stored.startsBlock(at) && stored.lineEnd(at) < step.to() && hasNewWords(at);
            if (grown && !canLoseBounds(at)) {
                keptEnd = stored.lineEnd(at);
            } else if (remaining.get(at) && at != keptEnd) {
                JsonObject earlier = SuggestionKeys.tag(present.attributes(storedToPresent[at]), deletion.name(0));
                if (earlier != null) {
                    superseded.add(SuggestionKeys.id(earlier));
                }
                Arrays.fill(annotations, storedToPresent[at], storedToPresent[grown ? stored.lineEnd(at) : at] + 1,
                        deletion);
                suggested.add(SuggestionKeys.id(tag));
            }
        }
        return conflict;
    }

    private boolean isRestOfWordGone(int start, int direction) {
        return IntStream.iterate(start, this::isInWord, at -> at + direction).limit(MAX_WORD).anyMatch(this::isGone);
    }

    private boolean isInWord(int at) {
        char character = at >= 0 && at < stored.length() ? stored.charAt(at) : ' ';
        return Character.isLetterOrDigit(character) && !Character.isIdeographic(character);
    }

    /* If others have replaced exactly the same words, the reviewer's replace theirs. */
    private void deleteReplacement(Delete step, JsonObject tag) {
        if (step.from() == 0 || !remaining.get(step.from() - 1) || remaining.nextSetBit(step.from()) != step.to()) {
            return;
        }
        int from = storedToPresent[step.from() - 1] + 1;
        int to = storedToPresent[step.to()];
        if (IntStream.range(from, to).noneMatch(present::isBoundary)) {
            JsonObject deletion = Tags.withDeletion(JsonObject.EMPTY, tag);
            IntStream.range(from, to).filter(at -> Tags.insertion(present.attributes(at)) == null
                    && !present.attributes(at).has(deletion.name(0))).forEach(at -> annotations[at] = deletion);
        }
    }

    /* The later of two offers of one side for the same words is a counter-offer. Accepting both would join them. */
    private void counterRivals(Delete step, JsonObject tag) {
        JsonObject deletion = Tags.withDeletion(JsonObject.EMPTY, tag);
        Set<String> rivals = new HashSet<>();
        for (int at = remaining.nextSetBit(step.from()), next; at >= 0 && at < step.to(); at = next) {
            Tags.deletions(present.attributes(storedToPresent[at])).stream()
                    .filter(other -> !SuggestionKeys.author(other).equals(SuggestionKeys.author(tag)))
                    .map(SuggestionKeys::id).filter(revisable).forEach(rivals::add);
            next = remaining.nextSetBit(at + 1);
            IntStream.range(storedToPresent[at] + 1, next < 0 ? present.length() : storedToPresent[next])
                    .takeWhile(added -> !present.isBoundary(added))
                    .filter(added -> !present.attributes(added).has(deletion.name(0)) && ChangeKind.INSERTION
                            .has(present, added, other -> rivals.contains(SuggestionKeys.id(other))))
                    .forEach(added -> annotations[added] = deletion);
        }
    }

    boolean overlapsDeletionOf(Author author, Proposal proposal) {
        return proposal.steps.stream().filter(Delete.class::isInstance)
                .flatMapToInt(step -> IntStream.range(step.from(), step.to()))
                .anyMatch(at -> present.attributes(storedToPresent[at]).has(SuggestionKeys.DELETION + author.id()));
    }

    /* Such a block stays, so that these words do not move into the cell or the list before it. */
    private boolean hasNewWords(int start) {
        int end = stored.lineEnd(start);
        return remaining.get(start) && remaining.get(end)
                && storedToPresent[end] - storedToPresent[start] > remaining.get(start, end).cardinality();
    }

    /* Words that are only suggested are struck with their clause. */
    private boolean canLoseBounds(int start) {
        int end = stored.lineEnd(start);
        int from = storedToPresent[start];
        BitSet added = new BitSet();
        added.set(from, storedToPresent[end]);
        IntStream.range(start, end).filter(remaining::get).forEach(at -> added.clear(storedToPresent[at]));
        return present.attributes(from).has(Clause.NUMBER) && !present.attributes(from).has(Schema.IN)
                && added.stream().allMatch(at -> Tags.insertion(present.attributes(at)) != null);
    }

    private boolean format(Format step, JsonObject tag) {
        boolean conflict = false;
        JsonObject last = null;
        JsonObject annotation = JsonObject.EMPTY;
        for (int at = step.from(); at < step.to(); at++) {
            if (!remaining.get(at)) {
                conflict = true;
                continue;
            }
            JsonObject now = present.attributes(storedToPresent[at]);
            if (!now.equals(last)) {
                last = now;
                JsonObject values = Tags.without(now);
                JsonObject wanted = Attributes.merge(step.before(), step.after(), Parts.combine(values));
                JsonObject changes = Parts.changes(values, wanted);
                JsonObject then = stored.attributes(at);
                JsonObject free = withoutRevised(now, changes);
                JsonObject suggestion = Parts.changes(Tags.without(free), wanted);
                boolean pending = Attributes.names(suggestion).stream()
                        .anyMatch(key -> SuggestionKeys.pendingTag(free, SuggestionKeys.FORMAT + key) != null);
                conflict |= pending
                        || Attributes.names(changes).stream()
                                .anyMatch(key -> !Objects.equals(now.get(key), then.get(key)));
                annotation = pending ? JsonObject.EMPTY
                        : Attributes.difference(now, Attributes.changed(free, Tags.formats(free, suggestion, tag)));
            }
            if (annotation.size() > 0) {
                annotations[storedToPresent[at]] = annotation;
            }
            if (SuggestionKeys.hasTag(annotation, SuggestionKeys.id(tag))) {
                suggested.add(SuggestionKeys.id(tag));
            }
        }
        return conflict;
    }

    /* Returns some attributes after declining the earlier formats of the same side that some changes overwrite. */
    private JsonObject withoutRevised(JsonObject attributes, JsonObject changes) {
        Set<String> revised = Attributes.names(changes).stream()
                .flatMap(key -> Stream.ofNullable(SuggestionKeys.pendingTag(attributes, SuggestionKeys.FORMAT + key)))
                .map(SuggestionKeys::id).filter(revisable).collect(Collectors.toSet());
        JsonObject others = Attributes.filter(attributes, key -> SuggestionKeys.isReserved(key)
                && !(key.startsWith(SuggestionKeys.FORMAT)
                        && revised.contains(SuggestionKeys.id(Attributes.object(attributes, key)))));
        return Attributes.changed(SuggestionKeys.baseAttributes(Attributes.filter(attributes, key -> !others.has(key))),
                others);
    }

    /**
     * Returns the edits of the present text. Call it once, after all proposals and before the methods below.
     *
     * @param characters returns what to insert for a returned character
     */
    List<TextEdit> edits(IntFunction<String> characters) {
        insertions
                .sort(Comparator.comparingInt(Insertion::position).thenComparingInt(each -> each.step.returnedFrom()));
        Delta delta = new Delta();
        int from = 0;
        JsonObject marker = JsonObject.EMPTY;
        JsonObject neighbour = JsonObject.EMPTY;
        for (Insertion insertion : insertions) {
            for (int at = from; at < insertion.position; at++) {
                marker = present.isBoundary(at) ? present.attributes(at) : marker;
                neighbour = present.attributes(at);
            }
            retain(from, insertion.position, delta);
            from = insertion.position;
            Insert step = insertion.step;
            StringBuilder words = new StringBuilder();
            for (int at = step.returnedFrom(); at < step.returnedTo(); at++) {
                String replacement = characters.apply(at);
                returnedToResult[at] = replacement.isEmpty() ? Diff.NONE : result.length() + words.length();
                words.append(replacement);
            }
            String text = words.toString();
            noteRange(insertion.attributes, text.length());
            // Words in an existing cell name it. If its marker is gone, only the words beside them have that name.
            if (insertion.attributes.has(Schema.BLOCK)) {
                marker = JsonObject.EMPTY;
                neighbour = JsonObject.EMPTY;
            } else if (comparison.returned.startsBlock(step.returnedFrom() - 1)
                    && comparison.returnedToSent[step.returnedFrom() - 1] != Diff.NONE) {
                neighbour = from > 0 && Tags.deletion(annotations[from - 1]) != null ? neighbour
                        : present.attributes(from);
            }
            delta.add(new TextEdit.Insert(text, text.equals("\n") ? insertion.attributes
                    : CellKeys.like(CellKeys.with(insertion.attributes, marker), neighbour)));
            result.add(text, insertion.attributes);
        }
        retain(from, present.length(), delta);
        return delta.build();
    }

    private void retain(int start, int end, Delta delta) {
        for (int from = start, to = start + 1; to <= end; to++) {
            presentToResult[to - 1] = result.length() + to - 1 - from;
            if (to == end || !annotations[to].equals(annotations[from])
                    || !present.attributes(to).equals(present.attributes(from))) {
                noteRange(annotations[from], to - from);
                delta.add(new TextEdit.Retain(to - from, annotations[from]));
                result.add(present.substring(from, to), present.attributes(from));
                from = to;
            }
        }
    }

    private void noteRange(JsonObject attributes, int length) {
        for (String key : Attributes.names(attributes).stream().filter(SuggestionKeys::isReserved).toList()) {
            String id = SuggestionKeys.id(Attributes.object(attributes, key));
            starts.putIfAbsent(id, result.length());
            ends.put(id, result.length() + length);
        }
    }

    /** Returns the characters and blocks after the edits. */
    FlatText result() {
        return result;
    }

    int endOf(String suggestion) {
        return ends.getOrDefault(suggestion, 0);
    }

    int startOf(String suggestion) {
        return starts.getOrDefault(suggestion, 0);
    }

    /** Returns the position of a returned character after the edits, or {@link Diff#NONE}. */
    int positionOf(int returnedAt) {
        int source = comparison.sentToStored(comparison.returnedToSent[returnedAt]);
        int position = source == FlatText.NONE ? repetitions.positionOf(returnedAt) : storedToPresent[source];
        return position == Diff.NONE ? returnedToResult[returnedAt] : presentToResult[position];
    }
}
