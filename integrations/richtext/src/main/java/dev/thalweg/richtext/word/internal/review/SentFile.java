package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.read.ChangeKind;
import dev.thalweg.richtext.word.internal.read.FileComment;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FileContent.Purpose;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Owner;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.store.ChangeOwners;
import dev.thalweg.richtext.word.internal.store.Exports;
import dev.thalweg.richtext.word.internal.store.LayoutDifferences;
import dev.thalweg.richtext.word.internal.store.NewText;
import dev.thalweg.richtext.word.internal.store.SharedIds;
import dev.thalweg.richtext.word.internal.store.StoredFiles;
import dev.thalweg.richtext.word.internal.store.StoredFiles.Entry;
import dev.thalweg.richtext.word.internal.write.Snapshot;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file with which a returned one is compared.
 *
 * @param content its sources are positions of {@link Snapshot#shown}
 * @param ignored the returned characters that match nothing
 * @param direct  the characters with a tracked insertion or deletion that is no suggestion in the text
 * @param threads finds the thread of one of its comments
 * @param isStored false for an export
 * @param layout  that of a received file, whose other differences from the text are our unsent edits. Null for a file of
 *                ours, which has all edits
 */
record SentFile(Snapshot snapshot, FileContent content, BitSet ignored, BitSet direct,
        Function<FileComment, @Nullable CommentThread> threads, boolean isStored, @Nullable LayoutDifferences layout) {
    /** Returns an export, which is written again. */
    static SentFile ofExport(Exports exports, Snapshot snapshot, FileContent returned, Predicate<String> isTheirs) {
        FileContent content = exports.readBack(snapshot, returned);
        shareIds(snapshot, content, returned);
        if (content.live.enabled) {
            ChangeKind.visit(content.text, (at, kind, tag) -> {
                boolean theirs = kind.has(snapshot.shown, content.text.source(at),
                        suggestion -> isTheirs.test(SuggestionKeys.id(suggestion)));
                kind.update(content.text, at, (theirs ? Owner.THEIRS : Owner.OURS)::mark);
            });
        }
        List<CommentThread> numbered = snapshot.threads.stream()
                .flatMap(thread -> thread.comments().stream().map(comment -> thread)).toList();
        return new SentFile(snapshot, content,
                returned.purpose == Purpose.IMPORT ? KnownChanges.adopt(content, returned) : new BitSet(), new BitSet(),
                comment -> numbered.get(Integer.parseInt(comment.id())), false, null);
    }

    /** @param snapshot the text when the file was sent, or after it was received */
    static SentFile ofStored(Entry entry, Snapshot snapshot, FileContent content, FileContent returned) {
        findSources(content.text, inOrderOfFile(snapshot.shown), ChangeOwners.deletions(entry, content.text));
        shareIds(snapshot, content, returned);
        ChangedPictures.shareNames(content, returned);
        Map<String, List<CommentThread>> byWords = new HashMap<>();
        Stream.concat(snapshot.threads.stream(), snapshot.unplaced.stream())
                .forEach(thread -> thread.comments().forEach(comment -> byWords
                        .computeIfAbsent(ReturnedComments.words(comment.body()), key -> new ArrayList<>())
                        .add(thread)));
        return new SentFile(snapshot, content, new BitSet(), findDirect(content.text, snapshot.shown),
                comment -> byWords.getOrDefault(ReturnedComments.words(comment.body()), List.of()).stream()
                        .min(Comparator.comparingInt(
                                thread -> Math.abs(thread.to() - content.text.source(comment.to() - 1))))
                        .orElse(null),
                true, entry.is(StoredFiles.RECEIVED) ? LayoutDifferences.read(entry, content.text) : null);
    }

    private static void shareIds(Snapshot snapshot, FileContent sent, FileContent returned) {
        SharedIds.adopt(sent, snapshot.shown);
        SharedIds.adopt(returned, sent.text);
    }

    /* A file has each cell in its row and with both delimiters, which concurrent edits can have changed in the text. */
    private static FlatText inOrderOfFile(FlatText text) {
        List<Block> blocks = BlockReader.read(Schema.STANDARD, text.contents(Tags::without));
        if (blocks.stream().noneMatch(block -> block.displaced || block.inferred)) {
            return withNotesInOrder(text);
        }
        FlatText cells = new FlatText();
        for (Block block : blocks) {
            cells.add(block.markerAt == Run.NOT_STORED ? Schema.MARKER : "", Block.PARAGRAPH);
            for (int at = block.start(); at != Run.NOT_STORED && at < block.end(); at++) {
                append(cells, text, at, at);
            }
            cells.add(block.newlineAt == Run.NOT_STORED ? "\n" : "", JsonObject.EMPTY);
        }
        FlatText ordered = withNotesInOrder(cells);
        FlatText result = new FlatText();
        for (int at = 0; at < ordered.length(); at++) {
            append(result, ordered, at, cells.source(ordered.source(at)));
        }
        return result;
    }

    private static void append(FlatText target, FlatText text, int at, int source) {
        target.setSource(target.length(), source);
        target.add(text.substring(at, at + 1), text.attributes(at));
    }

    /* A file has the bodies of notes in the order of their marks. In a text, a body stays when its clause is moved. */
    private static FlatText withNotesInOrder(FlatText text) {
        Map<String, Integer> ranks = new HashMap<>();
        for (int at : text.markers()) {
            JsonObject embed = text.attributes(at);
            if (Attributes.string(embed, Schema.EMBED, "").equals(ComputedLabels.NOTE)) {
                ranks.merge(Attributes.string(embed, ComputedLabels.ID, ""),
                        ComputedLabels.isEndnote(embed) ? text.length() + at : at,
                        (earlier, own) -> Tags.deletion(embed) == null ? own : earlier);
            }
        }
        Comparator<Integer> byRank = Comparator.comparingInt(start -> {
            String note = ComputedLabels.noteOf(text.attributes(start));
            return note == null ? -1 : ranks.getOrDefault(note, Integer.MAX_VALUE);
        });
        return text.select(Stream.iterate(0, start -> start < text.length(), start -> text.lineEnd(start) + 1)
                .sorted(byRank)
                .flatMapToInt(start -> IntStream.range(start, Math.min(text.length(), text.lineEnd(start) + 1))));
    }

    /*
     * With all changes accepted, the file has the words of the text. What the text suggests to delete is then searched
     * between them, among the words that the file also strikes for direct edits. The entry of a redline tells which.
     */
    private static void findSources(FlatText file, FlatText shown, Map<Integer, String> deletions) {
        Set<String> recorded = new HashSet<>(deletions.values());
        FlatText blocks = NewText.withBlockImages(file);
        FlatText own = remaining(blocks);
        FlatText other = remaining(shown);
        int[] words = new Alignment(/* one= */ other, /* other= */ own).matching;
        int[] matching = Diff.unmatched(shown.length());
        for (int at = 0; at < words.length; at++) {
            if (words[at] != Diff.NONE && other.source(at) != FlatText.NONE
                    && other.charAt(at) == own.charAt(words[at])) {
                matching[other.source(at)] = own.source(words[at]);
            }
        }
        for (Diff.Gap gap : Diff.gaps(matching, blocks.length())) {
            int[] struck = IntStream.range(gap.from(), gap.to())
                    .filter(at -> Tags.deletion(shown.attributes(at)) != null).toArray();
            int[] pairs = Alignment.equal(IntStream.of(struck).mapToObj(at -> {
                String id = SuggestionKeys.id(Objects.requireNonNull(Tags.deletion(shown.attributes(at))));
                return key(shown, at, recorded.contains(id) ? id : "");
            }).toList(), IntStream.range(gap.otherFrom(), gap.otherTo())
                    .mapToObj(at -> key(blocks, at, deletions.getOrDefault(blocks.source(at), ""))).toList());
            IntStream.range(0, pairs.length).filter(i -> pairs[i] != Diff.NONE)
                    .forEach(i -> matching[struck[i]] = gap.otherFrom() + pairs[i]);
        }
        matchAcrossMarks(shown, blocks, matching);
        for (int at = 0; at < matching.length; at++) {
            if (matching[at] != Diff.NONE) {
                int start = blocks.source(matching[at]);
                file.setSource(start, shown.source(at));
                if (file.startsBlock(start) && NewText.isBlockImage(file, start)) {
                    file.setSource(start + 1, shown.source(at));
                }
            }
        }
    }

    /* A file and a text can strike the marks at different ends of a paragraph, so the one that stays can be first. */
    private static void matchAcrossMarks(FlatText shown, FlatText file, int[] matching) {
        IntPredicate movable = at -> shown.isBoundary(at) || Tags.deletion(shown.attributes(at)) != null;
        int[] words = IntStream.range(0, matching.length).map(at -> movable.test(at) ? Diff.NONE : matching[at])
                .toArray();
        for (Diff.Gap gap : Diff.gaps(words, file.length())) {
            int[] own = IntStream.range(gap.from(), gap.to()).filter(movable).toArray();
            if (IntStream.of(own).anyMatch(at -> !shown.isBoundary(at) && matching[at] == Diff.NONE)) {
                int[] pairs = Alignment.equal(characters(shown, IntStream.of(own)),
                        characters(file, IntStream.range(gap.otherFrom(), gap.otherTo())));
                if (IntStream.range(0, own.length).allMatch(i -> shown.isBoundary(own[i]) || pairs[i] != Diff.NONE)) {
                    IntStream.range(0, own.length).forEach(
                            i -> matching[own[i]] = pairs[i] == Diff.NONE ? Diff.NONE : gap.otherFrom() + pairs[i]);
                }
            }
        }
    }

    /*
     * Without containers, which differ between a file and a text. An alignment needs whole paragraphs, so words in a struck
     * one get bounds, which have no source.
     */
    private static FlatText remaining(FlatText text) {
        FlatText remaining = new FlatText();
        boolean open = false;
        for (int at = 0; at < text.length(); at++) {
            if (Tags.deletion(text.attributes(at)) == null) {
                if (open == text.startsBlock(at)) {
                    remaining.add(open ? "\n" : Schema.MARKER, JsonObject.EMPTY);
                }
                remaining.setSource(remaining.length(), at);
                remaining.add(text.substring(at, at + 1),
                        text.startsBlock(at) ? LayoutDifferences.contentOf(text.attributes(at)) : JsonObject.EMPTY);
                open = text.charAt(at) != '\n';
            }
        }
        remaining.add(open ? "\n" : "", JsonObject.EMPTY);
        return remaining;
    }

    private static List<String> characters(FlatText text, IntStream positions) {
        return positions.mapToObj(at -> key(text, at, "")).toList();
    }

    /* Quoted, because a comparison skips blank elements. */
    private static String key(FlatText text, int at, String suggestion) {
        return "'" + text.charAt(at) + (text.isBoundary(at) ? "" : suggestion);
    }

    /* A file and a text can have the tag of a paragraph on different ends, so these count only with their whole change. */
    private static BitSet findDirect(FlatText file, FlatText shown) {
        BitSet direct = new BitSet();
        for (int from = 0; from < file.length();) {
            int to = DecidedText.stretchEnd(file, from, file.length());
            if (Tags.insertsOrDeletes(file.attributes(from))) {
                boolean struck = Tags.deletion(file.attributes(from)) != null;
                IntStream.range(from, to).filter(at -> struck ? file.source(at) == FlatText.NONE
                        : Tags.insertion(shown.attributes(file.source(at))) == null).forEach(direct::set);
                if (IntStream.range(from, to).allMatch(at -> file.isBoundary(at) || !direct.get(at))
                        && direct.nextClearBit(from) < to) {
                    direct.clear(from, to);
                }
            }
            from = to;
        }
        return direct;
    }
}
