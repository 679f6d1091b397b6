package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.word.internal.read.ChangeKind;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Owner;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Finds the tracked changes of a sent file in its answer, by their places and words. A change that is found gets its name,
 * time and owner back, and every other one is marked as new. So later steps need not care what has happened to names.
 */
final class ChangeTracing {
    /** The member of a tag that marks a new change, which can have the name and the time of a sent one. */
    static final String NEW = "new";

    /** The sent characters that are gone because their change was decided. */
    final BitSet decided = new BitSet();
    /** The names that sent changes have in the answer. */
    final Set<String> names = new HashSet<>();

    private final FlatText sent;
    private final FlatText returned;
    private final Set<String> sentSignatures;
    private final Set<String> returnedSignatures;
    private final int[] sentToReturned;

    ChangeTracing(FlatText sent, FlatText returned) {
        this.sent = sent;
        this.returned = returned;
        sentSignatures = Comparison.signatures(sent);
        returnedSignatures = Comparison.signatures(returned);
        sentToReturned = sentSignatures.isEmpty() ? Diff.unmatched(sent.length())
                : TrackedAlignment.match(sent, returned, this::canBecome);
        BitSet replaced = findReplaced();
        int[] returnedToSent = Diff.invert(sentToReturned, returned.length());
        ChangeKind.visit(returned, (at, kind, tag) -> {
            int sentAt = returnedToSent[at];
            JsonObject old = kind.tag(sent, sentAt);
            if (old != null && canBecome(old, tag) && !replaced.get(sentAt)
                    && (kind != ChangeKind.FORMAT || hasSameFormat(sentAt, at))) {
                names.add(Tags.name(tag));
                JsonObject identity = Attributes.filter(old, name -> name.matches("name|time"));
                kind.update(returned, at, own -> Owner.of(old).mark(Attributes.changed(own, identity)));
            } else if (!isSpread(at, sentAt, kind, tag)) {
                // Their format replaces ours, but still leads back to what preceded both.
                Owner owner = kind == ChangeKind.FORMAT && old != null && Owner.of(old) != Owner.THEIRS ? Owner.UNKNOWN
                        : Owner.THEIRS;
                kind.update(returned, at, own -> owner.mark(own).with(NEW, Attributes.TRUE));
            }
        });
        findDecided();
    }

    /* A program renames all changes of an author or none. LibreOffice also gives adjacent ones the same time. */
    private boolean canBecome(JsonObject old, JsonObject tag) {
        return Tags.name(old).equals(Tags.name(tag)) || !returnedSignatures.contains(Tags.signature(old));
    }

    private boolean hasSameFormat(int sentAt, int at) {
        Function<JsonObject, Set<String>> keys = attributes -> Set
                .copyOf(Attributes.names(Attributes.filter(attributes, key -> key.startsWith(SuggestionKeys.FORMAT))));
        return keys.apply(sent.attributes(sentAt)).equals(keys.apply(returned.attributes(at)))
                && (sent.startsBlock(sentAt)
                        || Tags.without(sent.attributes(sentAt)).equals(Tags.without(returned.attributes(at))));
    }

    /* Word processors can move a sent change to the other end of its paragraph. Its owner is then unknown. */
    private boolean isSpread(int at, int sentAt, ChangeKind kind, JsonObject tag) {
        return sentAt != Diff.NONE && returned.isBoundary(at) && sentSignatures.contains(Tags.signature(tag))
                && Tags.time(tag) != 0 && IntStream.of(sentAt - 2, sentAt - 1, sentAt + 1, sentAt + 2).anyMatch(
                        near -> kind.has(sent, near, old -> Tags.signature(old).equals(Tags.signature(tag))));
    }

    /*
     * A reviewer can reject our change and make a similar one. So a change that has another name and a date is the sent one
     * only if all words of its passage are still there.
     */
    private BitSet findReplaced() {
        BitSet replaced = new BitSet();
        BitSet tracked = Tags.insertedOrDeleted(sent);
        for (int from = tracked.nextSetBit(0), to; from >= 0; from = tracked.nextSetBit(to)) {
            to = tracked.nextClearBit(from);
            if (IntStream.range(from, to).anyMatch(at -> !sent.isBoundary(at) && sentToReturned[at] == Diff.NONE
                    && Tags.deletion(sent.attributes(at)) == null)) {
                IntStream.range(from, to).filter(
                        at -> hasOtherAuthor(at, ChangeKind.INSERTION) || hasOtherAuthor(at, ChangeKind.DELETION))
                        .forEach(replaced::set);
            }
        }
        for (int at : replaced.stream().filter(each -> hasOtherAuthor(each, ChangeKind.INSERTION)).toArray()) {
            sentToReturned[at] = Diff.NONE;
        }
        return replaced;
    }

    private boolean hasOtherAuthor(int sentAt, ChangeKind kind) {
        JsonObject old = kind.tag(sent, sentAt);
        JsonObject tag = kind.tag(returned, sentToReturned[sentAt]);
        return old != null && tag != null && Differences.isOwn(tag, old)
                && !Tags.signature(old.with("name", JsonValue.of(Tags.name(tag)))).equals(Tags.signature(tag));
    }

    /* A reviewer who keeps one new clause and removes the next has not accepted both. */
    private void decideIfGone(int start) {
        int end = sent.lineEnd(start);
        if (end > start + 1 && IntStream.rangeClosed(start, end)
                .allMatch(at -> sentToReturned[at] == Diff.NONE && Tags.insertion(sent.attributes(at)) != null)) {
            decided.set(start, end + 1);
        }
    }

    private void findDecided() {
        for (int from = 0, to; from < sent.length(); from = to) {
            to = DecidedText.stretchEnd(sent, from, sent.length());
            int[] gone = IntStream.range(from, to).filter(at -> sentToReturned[at] == Diff.NONE).toArray();
            if (Tags.deletion(sent.attributes(from)) != null
                    || (Tags.insertion(sent.attributes(from)) != null && gone.length == to - from)) {
                IntStream.of(gone).forEach(decided::set);
            } else if (Tags.insertion(sent.attributes(from)) != null) {
                IntStream.of(gone).filter(sent::startsBlock).forEach(this::decideIfGone);
            }
        }
        // The rest must consist of whole paragraphs.
        for (int from = decided.nextSetBit(0), to; from >= 0; from = decided.nextSetBit(to)) {
            to = decided.nextClearBit(from);
            int[] bounds = IntStream.range(from, to).filter(sent::isBoundary).toArray();
            if (bounds.length % 2 != 0) {
                decided.clear(sent.startsBlock(bounds[0]) ? bounds[0] : bounds[bounds.length - 1]);
            }
        }
    }
}
