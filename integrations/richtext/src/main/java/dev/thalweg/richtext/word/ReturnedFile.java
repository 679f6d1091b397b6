package dev.thalweg.richtext.word;

import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.word.FileContent.Purpose;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a reviewer has changed in an export. It does not depend on the present text.
 *
 * @param proposals by their ids
 * @param wording   see {@link Repetitions#wording}
 * @param notes     those that the reviewer has added to an export
 * @param archive   has the new pictures
 */
record ReturnedFile(Comparison comparison, Map<String, Proposal> proposals, List<ReturnedComments.Added> comments,
        String wording, Notes notes, List<Omission> omissions, Archive archive) {
    /** @param point replaces the one that the file names */
    static ReturnedFile read(Exports exports, byte[] bytes, @Nullable Integer point) {
        PackageReader file = new PackageReader(bytes);
        Origin origin = Origin.read(file);
        FileContent returned = BodyReader.read(new FileContent(file,
                styles -> origin != null || styles.isOfExport() ? Purpose.REVIEW : Purpose.IMPORT));
        List<FileComment> returnedComments = FileComment.read(returned);
        Snapshot snapshot = exports.find(origin, point);
        FileContent sent = exports.readBack(snapshot, returned);
        BitSet ignored = returned.purpose == Purpose.IMPORT ? KnownChanges.adopt(sent, returned) : new BitSet();

        Comparison comparison = new Comparison(snapshot, sent.text, returned.text, ignored);
        Set<Omission> expected = Set.copyOf(sent.omissions.list());
        Omissions omissions = new Omissions(returned.omissions.list().stream()
                .filter(each -> !expected.contains(each) && !returned.lost.hasOnly(each, tag -> !comparison.isNew(tag)))
                .toList());
        ChangedPictures.find(comparison, sent, returned, omissions);
        ChangedNumbers.report(comparison, sent, returned, omissions);
        Notes notes = returned.purpose == Purpose.REVIEW ? returned.notes : new Notes();
        Map<String, Proposal> proposals = new LinkedHashMap<>();
        for (Proposal proposal : Differences.find(comparison, returned.notes, omissions)) {
            String key = proposal.id(snapshot.origin, notes.withFirstLabels(returned.text));
            while (proposals.putIfAbsent(key, proposal) != null) {
                key += "-" + proposals.size();
            }
        }
        List<ReturnedComments.Added> comments = ReturnedComments.find(comparison, FileComment.read(sent),
                returnedComments, snapshot.origin.equals(origin), omissions);
        return new ReturnedFile(comparison, proposals, comments, Repetitions.wording(comparison), notes,
                omissions.list(), file.archive);
    }
}
