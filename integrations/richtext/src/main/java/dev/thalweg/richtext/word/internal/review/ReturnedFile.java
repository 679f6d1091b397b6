package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.read.FileComment;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FileContent.Purpose;
import dev.thalweg.richtext.word.internal.read.Notes;
import dev.thalweg.richtext.word.internal.store.Exports;
import dev.thalweg.richtext.word.internal.write.Snapshot;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a reviewer has changed in an export. It does not depend on the present text.
 *
 * @param proposals by their ids
 * @param wording   see {@link Repetitions#wording}
 * @param notes     those that the reviewer has added to an export
 * @param revisable selects the ids of the suggestions that it may replace or counter: those of its own side
 */
public record ReturnedFile(Comparison comparison, Map<String, Proposal> proposals, Decisions decisions,
        List<ReturnedComments.Added> comments,
        String wording, Notes notes, List<Omission> omissions, FileContent sent, FileContent returned,
        Predicate<String> revisable) {
    /** @param point replaces the one that the file names */
    public static ReturnedFile read(Exports exports, byte[] bytes, @Nullable Integer point) {
        return read(exports, bytes, point, suggestion -> false, suggestion -> false);
    }

    static ReturnedFile read(Exports exports, byte[] bytes, @Nullable Integer point, Predicate<String> isTheirs,
            Predicate<String> revisable) {
        PackageReader file = new PackageReader(bytes);
        Origin origin = Origin.read(file);
        FileContent returned = exports.settings().read(file,
                styles -> origin != null || styles.isOfExport() ? Purpose.REVIEW : Purpose.IMPORT);
        Snapshot snapshot = exports.find(origin, point);
        return of(SentFile.ofExport(exports, snapshot, returned, isTheirs), returned, snapshot.origin.equals(origin),
                revisable);
    }

    /** Returns the ids of its new comments. */
    public List<String> commentIds() {
        return comments.stream().map(ReturnedComments.Added::id).toList();
    }

    /** Returns the members for its entry: the owners of its changes, and how its layout differs from the text. */
    public JsonObject members() {
        return Attributes.changed(comparison.owners(), new LayoutSearch(comparison).find(this).write());
    }

    /** @param verified whether the properties of the returned file prove that it was made from the other */
    static ReturnedFile of(SentFile file, FileContent returned, boolean verified, Predicate<String> revisable) {
        FileContent sent = file.content();
        Comparison comparison = new Comparison(file, returned.text);
        Set<Omission> expected = Set.copyOf(sent.omissions.list());
        Omissions omissions = new Omissions(returned.omissions.list().stream()
                .filter(each -> !expected.contains(each) && !returned.lost.hasOnly(each, tag -> !comparison.isNew(tag)))
                .filter(each -> !returned.lost.repeats(each, sent.lost, comparison.names, comparison.returnedToSent))
                .filter(each -> !file.isStored() || !Rewriting.isNoise(each)).toList());
        if (file.isStored()) {
            Rewriting.reportRemoved(sent, returned, omissions);
        }
        ChangedPictures.find(comparison, sent, returned, omissions);
        ChangedNumbers.report(comparison, sent, returned, omissions);
        Notes notes = returned.purpose == Purpose.REVIEW ? returned.notes : new Notes();
        Map<String, Proposal> proposals = new LinkedHashMap<>();
        // A note that becomes plain text is one proposal with its label. Edits of a real note are separate ones.
        Notes asText = returned.live.enabled ? new Notes() : returned.notes;
        Decisions decisions = new Decisions(comparison);
        decisions.report(omissions);
        for (Proposal proposal : Differences.find(comparison, decisions, asText, file, revisable, omissions)) {
            String key = proposal.id(file.snapshot().origin, notes.withFirstLabels(returned.text));
            while (proposals.putIfAbsent(key, proposal) != null) {
                key += "-" + proposals.size();
            }
        }
        List<ReturnedComments.Added> comments = ReturnedComments.find(comparison, file, FileComment.read(returned),
                verified, omissions);
        return new ReturnedFile(comparison, proposals, decisions, comments, Repetitions.wording(comparison), notes,
                omissions.list(), sent, returned, revisable);
    }
}
