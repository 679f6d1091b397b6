package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Parts;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Links;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Notes;
import dev.thalweg.richtext.word.internal.read.ObjectReader;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.review.Proposal.Step;
import dev.thalweg.richtext.word.internal.store.NewText;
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
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Turns the differences between an export and a returned file into proposals. Adjacent ones of an author are one. */
final class Differences {
    private final Comparison comparison;
    private final FlatText sent;
    private final FlatText returned;
    private final FlatText stored;
    private final StoredPaths paths;
    private final Notes notes;
    private final List<Proposal> proposals = new ArrayList<>();
    /* By author: those that the next character can continue, and those of moves, notes and columns. */
    private final Map<String, Proposal> open = new HashMap<>();
    private final Map<List<String>, Proposal> connected = new HashMap<>();
    /* The stored attributes of the exported pictures, by their names. */
    private final Map<String, JsonObject> pictures = new HashMap<>();
    private final Decisions decisions;
    /* The shown characters with a pending format that the reviewer has changed again. */
    private final BitSet reformatted = new BitSet();
    private final boolean isStored;
    private final Predicate<String> revisable;
    private int nextSent;
    private int place;
    /* The number of sent characters that the place is behind. */
    private int passed;
    /* The inserted or deleted column that the paragraph is in, or the empty string. */
    private String column = "";
    /* The author of the words in a paragraph that is new but not tracked itself. */
    private @Nullable JsonObject paragraphTag;
    /* If the reviewer has deleted the whole sent paragraph: a character that was not struck before. */
    private int deletedWith = Diff.NONE;
    /* Whether the reviewer has rejected a deletion since the last untracked character. */
    private boolean restored;

    private Differences(Comparison comparison, Decisions decisions, Notes notes, boolean isStored,
            Predicate<String> revisable) {
        this.revisable = revisable;
        this.decisions = decisions;
        this.isStored = isStored;
        this.comparison = comparison;
        this.notes = notes;
        sent = comparison.sent;
        returned = comparison.returned;
        stored = comparison.snapshot.stored;
        paths = new StoredPaths(comparison);
        for (int at = 0; at < sent.length(); at++) {
            if (sent.attributes(at).get(ObjectReader.NAME) instanceof JsonString name) {
                pictures.put(name.value(), stored.attributes(comparison.sentToStored(at)));
            }
        }
    }

    /** @param revisable see {@link ReturnedFile#revisable} */
    static List<Proposal> find(Comparison comparison, Decisions decisions, Notes notes, SentFile file,
            Predicate<String> revisable, Omissions omissions) {
        Differences differences = new Differences(comparison, decisions, notes, file.isStored(), revisable);
        differences.walk();
        differences.deleteUnsent();
        differences.proposals.removeIf(each -> file.isStored() && Rewriting.isNoise(each, comparison));
        if (file.content().live.enabled) {
            differences.joinPassages();
        }
        decisions.report("formatted again: ", differences.reformatted, omissions);
        return differences.proposals;
    }

    private void walk() {
        int at = 0;
        while (at < returned.length() || nextSent < sent.length()) {
            if (nextSent < sent.length() && comparison.sentToReturned[nextSent] == Diff.NONE) {
                missing(nextSent++, at);
            } else if (comparison.returnedToSent[at] == Diff.NONE) {
                at += inserted(at);
            } else {
                kept(nextSent++, at++);
            }
        }
    }

    private void add(@Nullable JsonObject tag, Step step) {
        boolean inColumn = !column.isEmpty();
        String author = inColumn ? ""
                : (step instanceof Proposal.Format ? "~" : "+") + (tag == null ? "" : Tags.name(tag));
        String link = inColumn ? column : tag != null ? SuggestionKeys.id(tag)
                : step instanceof Proposal.Insert insert ? notes.idAt(insert.returnedFrom()) : "";
        Proposal proposal = connected.getOrDefault(List.of(author, link), inColumn ? null : open.get(author));
        if (proposal == null) {
            proposal = new Proposal(tag);
            proposals.add(proposal);
        }
        if (!link.isEmpty()) {
            connected.put(List.of(author, link), proposal);
        }
        open.put(author, proposal);
        proposal.add(step);
    }

    private void enterColumn(FlatText text, int at) {
        if (text.startsBlock(at)) {
            column = Entries.of(text.attributes(at)).stream().map(Entries::id)
                    .filter(comparison.unmatchedColumns::contains).findFirst().orElse("");
        }
    }

    /* Moves the place of insertions behind a sent character, and returns its stored position. */
    private int pass(int sentAt) {
        int source = comparison.sentToStored(sentAt);
        place = source == FlatText.NONE || sentAt < passed ? place : source + 1;
        passed = Math.max(passed, sentAt + 1);
        return source;
    }

    /*
     * Word does not strike what we have already struck. Their deletion of a paragraph must cover that, too, or accepting
     * it would leave a paragraph of struck words. Returns whether it has covered this character.
     */
    private boolean deleteWithParagraph(int sentAt) {
        if (sent.startsBlock(sentAt)) {
            int end = sent.lineEnd(sentAt);
            deletedWith = !isStored || !IntStream.range(sentAt + 1, end).allMatch(this::isGone)
                    || !(isGone(sentAt) || isGone(end)) ? Diff.NONE
                            : IntStream.rangeClosed(sentAt + 1, end)
                                    .filter(at -> isGone(at) && !Tags.insertsOrDeletes(sent.attributes(at)))
                                    .findFirst().orElse(Diff.NONE);
            return false;
        }
        int source = comparison.sentToStored(sentAt);
        if (deletedWith == Diff.NONE || source == FlatText.NONE) {
            return false;
        }
        JsonObject tag = Tags.deletion(returned.attributes(comparison.sentToReturned[deletedWith]));
        IntPredicate covered = at -> !stored.isBoundary(at) && Tags.insertsOrDeletes(stored.attributes(at))
                && Tags.deletions(stored.attributes(at)).stream().noneMatch(other -> canBeOfSameAuthor(other, tag));
        IntStream.rangeClosed(Math.max(place, stored.lineStart(source)), source).filter(covered)
                .forEach(at -> add(tag, new Proposal.Delete(at, at + 1)));
        return source >= place && covered.test(source);
    }

    /* An author can delete a character only once. */
    private static boolean canBeOfSameAuthor(JsonObject suggestion, @Nullable JsonObject tracked) {
        return SuggestionKeys.id(suggestion).contains(LaterEdits.ID_SEPARATOR)
                && (tracked == null || Tags.name(tracked).equals(Tags.name(suggestion)));
    }

    private boolean isGone(int sentAt) {
        int at = comparison.sentToReturned[sentAt];
        return at == Diff.NONE || comparison.isStruck(at);
    }

    private void missing(int sentAt, int at) {
        boolean covered = deleteWithParagraph(sentAt);
        int source = pass(sentAt);
        enterColumn(sent, sentAt);
        // As a counter-offer, their next words would take over the deletion that they have rejected.
        if (covered || (restored && decisions.isDeclined(Tags.insertion(stored.attributes(source))))) {
            return;
        }
        if (Tags.deletion(sent.attributes(sentAt)) != null) {
            deleteIfItStays(sentAt, source);
        } else if (source != FlatText.NONE && Tags.insertion(sent.attributes(sentAt)) != null
                && comparison.isNewWord(at)) {
            // The reviewer has put other words in the place of a suggested insertion.
            JsonObject tag = Tags.insertion(returned.attributes(at));
            add(comparison.isNew(tag) ? tag : null, new Proposal.Delete(source, source + 1));
        } else if (comparison.decided.get(sentAt) && !comparison.direct.get(sentAt)) {
            deleteIfItStays(sentAt, source);
        } else if (source != FlatText.NONE) {
            add(null, new Proposal.Delete(source, source + 1));
        }
    }

    private void deleteIfItStays(int sentAt, int source) {
        if (contradictsDecisions(sentAt, false)) {
            add(null, new Proposal.Delete(source, source + 1));
        }
    }

    /*
     * A reviewer can reject a part of a suggestion, which is no decision. That part must become a proposal, or the next
     * redline would make the change again in the name of its author.
     */
    private boolean contradictsDecisions(int sentAt, boolean inAnswer) {
        JsonObject shown = comparison.snapshot.shown.attributes(sent.source(sentAt));
        return isStored && Tags.insertsOrDeletes(shown) && inAnswer != decisions.keeps(shown);
    }

    /*
     * A redline leaves out the struck words that its base lacks. If the reviewer rejects the rest of their deletion, that
     * decision also gives the text these words again.
     */
    private void deleteUnsent() {
        if (!isStored || comparison.layout != null) {
            return;
        }
        FlatText shown = comparison.snapshot.shown;
        BitSet unsent = new BitSet();
        for (int at = 0; at < shown.length(); at++) {
            unsent.set(at, Tags.deletion(shown.attributes(at)) != null && decisions.keeps(shown.attributes(at)));
        }
        IntStream.range(0, sent.length()).map(sent::source).filter(at -> at != FlatText.NONE).forEach(unsent::clear);
        column = "";
        for (int from = unsent.nextSetBit(0), to; from >= 0; from = unsent.nextSetBit(to)) {
            to = unsent.nextClearBit(from);
            boolean balanced = IntStream.range(from, to).filter(shown::isBoundary).count() % 2 == 0;
            open.clear();
            IntStream.range(from, to).filter(at -> balanced || !shown.isBoundary(at)).map(shown::source)
                    .forEach(at -> add(null, new Proposal.Delete(at, at + 1)));
        }
    }

    /*
     * Changes without a remaining character between them are one offer, unless two named people have made them. Deciding on
     * one half would give both the old and the new words, or neither.
     */
    private void joinPassages() {
        Set<Proposal> distant = new HashSet<>(connected.values());
        Set<Proposal> joined = new HashSet<>();
        Proposal last = null;
        for (Proposal next : proposals.stream().filter(each -> !each.isFormat() && !distant.contains(each))
                .sorted(Comparator.comparingInt(each -> each.steps.getFirst().from())).toList()) {
            if (last != null
                    && (last.tag == null || next.tag == null || Tags.name(last.tag).equals(Tags.name(next.tag)))
                    && IntStream.range(last.steps.getLast().to(), next.steps.getFirst().from())
                            .allMatch(at -> !stored.isBoundary(at) && !decisions.keeps(stored.attributes(at)))) {
                last.tag = last.tag == null ? next.tag : last.tag;
                next.steps.forEach(last::add);
                joined.add(next);
            } else {
                last = next;
            }
        }
        proposals.removeAll(joined);
    }

    /** A reviewer can decline a deletion and make it again. One without a time has only lost its author's name. */
    static boolean isOwn(JsonObject deletion, @Nullable JsonObject sentDeletion) {
        return sentDeletion == null
                || (Tags.time(deletion) != 0 && !Tags.name(deletion).equals(Tags.name(sentDeletion)));
    }

    /* Returns the number of returned characters that it has used. */
    private int inserted(int at) {
        JsonObject attributes = returned.attributes(at);
        JsonObject tag = Tags.insertion(attributes);
        JsonObject deletion = Tags.deletion(attributes);
        boolean tracked = comparison.isNew(tag);
        if (deletion != null && !tracked) {
            return 1;
        }
        if (!tracked && isEmptyBeforeTable(at)) {
            return 2;
        }
        enterColumn(returned, at);
        boolean image = false;
        if (returned.startsBlock(at)) {
            paragraphTag = comparison.added.get(at + 1) ? Tags.insertion(returned.attributes(at + 1)) : null;
            image = NewText.isBlockImage(returned, at) && comparison.returnedToSent[at + 1] == Diff.NONE;
            attributes = Entries.with(image ? NewText.blockImage(attributes, returned.attributes(at + 1)) : attributes,
                    paths.translate(Entries.of(attributes)));
        }
        // A picture that was moved or copied keeps its attachment.
        JsonValue source = pictures.getOrDefault(Attributes.string(attributes, ObjectReader.NAME, ""), JsonObject.EMPTY)
                .get(ObjectReader.SOURCE);
        if (source != null) {
            attributes = Attributes.without(attributes, ObjectReader.NAME).with(ObjectReader.SOURCE, source);
        }
        attributes = Tags.without(attributes);
        add(tracked ? tag : returned.isBoundary(at) ? paragraphTag : null,
                new Proposal.Insert(place, at, at + 1,
                        deletion == null ? attributes : Tags.withDeletion(attributes, deletion)));
        return image ? 2 : 1;
    }

    /* LibreOffice can add such a paragraph by itself. */
    private boolean isEmptyBeforeTable(int at) {
        return returned.startsBlock(at) && returned.charAt(at + 1) == '\n' && !returned.attributes(at).has(Schema.IN)
                && comparison.returnedToSent[at + 1] == Diff.NONE
                && (at == 0 || comparison.returnedToSent[at - 1] != Diff.NONE)
                && Entries.cellDepth(Entries.of(returned.attributes(at + 2))) > 0;
    }

    private void kept(int sentAt, int at) {
        boolean covered = deleteWithParagraph(sentAt);
        int source = pass(sentAt);
        JsonObject before = sent.attributes(sentAt);
        JsonObject after = returned.attributes(at);
        JsonObject deletion = Tags.deletion(after);
        boolean boundary = sent.isBoundary(sentAt);
        column = "";
        paragraphTag = null;
        restored = Tags.deletion(before) != null && (restored || deletion == null);
        if (comesBack(sentAt)) {
            passWordsThatComeBack(sentAt);
            var _ = inserted(at);
            return;
        } else if (source == FlatText.NONE || covered) {
            return;
        }
        Step format = sent.startsBlock(sentAt) ? blockFormat(source, before, after)
                : before.equals(after) || boundary || stored.startsBlock(source) ? null
                        : markFormat(source, before, after);
        if (deletion != null && comparison.insisted.get(sentAt)) {
            add(null, new Proposal.Delete(source, source + 1));
        } else if (deletion != null && isOwn(deletion, Tags.deletion(before))
                && (!boundary || comparison.isNew(deletion))) {
            add(deletion, new Proposal.Delete(source, source + 1));
        } else if (format instanceof Proposal.Format change && deletion == null) {
            format(change, sentAt, Tags.first(after, SuggestionKeys.FORMAT));
        } else {
            open.clear();
        }
    }

    /* Returns whether the reviewer has declined a deletion, and no decision gives the text this character again. */
    private boolean comesBack(int sentAt) {
        return Tags.deletion(sent.attributes(sentAt)) != null && comparison.sentToReturned[sentAt] != Diff.NONE
                && Tags.deletion(returned.attributes(comparison.sentToReturned[sentAt])) == null
                && (comparison.direct.get(sentAt) || contradictsDecisions(sentAt, true));
    }

    /* Their copy follows all the struck words, instead of each letter following its own. */
    private void passWordsThatComeBack(int sentAt) {
        for (int at = sentAt + 1; at >= passed && comesBack(at); at++) {
            int source = comparison.sentToStored(at);
            // The cells of a table and the bodies of notes can be elsewhere in the text.
            if (source != FlatText.NONE && source != place) {
                return;
            }
            var _ = pass(at);
        }
    }

    private void format(Proposal.Format change, int sentAt, @Nullable JsonObject tag) {
        open.keySet().removeIf(author -> author.startsWith("+"));
        JsonObject shown = comparison.snapshot.shown.attributes(sent.source(sentAt));
        Predicate<String> free = key -> {
            JsonObject pending = SuggestionKeys.pendingTag(shown, SuggestionKeys.FORMAT + key);
            // If they have only rejected their own format, that is a decision.
            return pending == null || (revisable.test(SuggestionKeys.id(pending)) && !(decisions.isDeclined(pending)
                    && Objects.equals(SuggestionKeys.baseAttributes(sent.attributes(sentAt)).get(key),
                            change.after().get(key))));
        };
        JsonObject before = Attributes.filter(change.before(), free);
        JsonObject after = Attributes.filter(change.after(), free);
        if (!Attributes.difference(before, after).equals(Attributes.difference(change.before(), change.after()))) {
            reformatted.set(sent.source(sentAt));
        }
        if (!before.equals(after)) {
            // A paragraph or a run has one tracked format, which can keep its name and time when it is changed again.
            boolean revises = Attributes.names(Attributes.difference(before, after)).stream()
                    .anyMatch(key -> SuggestionKeys.pendingTag(shown, SuggestionKeys.FORMAT + key) != null);
            add(revises || comparison.isNew(tag) ? tag : null,
                    new Proposal.Format(change.from(), change.to(), before, after));
        }
    }

    private static @Nullable Step markFormat(int source, JsonObject sentValues, JsonObject returnedValues) {
        boolean sameLink = Links.same(Attributes.string(Attributes.object(sentValues, "link"), "href", ""),
                Attributes.string(Attributes.object(returnedValues, "link"), "href", ""));
        Predicate<String> compared = key -> !key.startsWith("$") && !(sameLink && key.equals("link"));
        JsonObject before = Attributes.filter(sentValues, compared);
        JsonObject after = Attributes.filter(returnedValues, compared);
        return before.equals(after) ? null : new Proposal.Format(source, source + 1, before, after);
    }

    private @Nullable Step blockFormat(int source, JsonObject sentValues, JsonObject returnedValues) {
        JsonObject marker = Parts.combine(Tags.without(stored.attributes(source)));
        // An image stays an image, whatever the style of its paragraph is.
        boolean typed = Objects.equals(marker.get(Schema.BLOCK), sentValues.get(Schema.BLOCK));
        Predicate<String> compared = key -> key.equals(Schema.BLOCK) || key.equals("$.level") ? typed
                : key.startsWith("$.") && !(key.equals(Clause.ID) && sentValues.has(key));
        JsonObject before = Attributes.filter(sentValues, compared);
        JsonObject after = Attributes.filter(returnedValues, compared);
        List<JsonObject> path = Entries.of(returnedValues);
        if (StoredPaths.shape(path).equals(StoredPaths.shape(Entries.of(sentValues)))) {
            paths.keep(path, Entries.of(marker));
        } else {
            before = Entries.with(before, Entries.of(marker));
            after = Entries.with(after, paths.translate(path));
        }
        return before.equals(after) ? null : new Proposal.Format(source, source + 1, before, after);
    }
}
