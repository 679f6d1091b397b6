package dev.thalweg.richtext.word;

import dev.thalweg.container.Container;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.platform.Failure;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.word.FileContent.Purpose;
import dev.thalweg.text.TextEdit;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Merges a returned file. It is compared with the text at the point of its export, and the differences are then moved past
 * the later edits. A draft of that point could do the latter, but would neither tell the conflicts nor keep the base if
 * both sides have changed a format.
 */
final class FileReview {
    /* After so many merges that another edit has preceded, the next one is unconditional: users may type all the time. */
    private static final int CONDITIONAL_MERGES = 2;
    private static final int MAX_QUOTE = 2_000;

    private final Settings settings;
    private final ThalwegClient client;
    private final String id;
    private final Author sender;
    private final Function<String, Author> authors;
    private final Omissions omissions = new Omissions();
    private final Map<String, Proposal> proposals = new LinkedHashMap<>();
    private final List<ReturnedComments.Added> comments;
    private final Comparison comparison;
    private final String wording;
    private final Uploads uploads;
    private final Instant now = Instant.now();

    /** @param point replaces the one that the file names */
    FileReview(Settings settings, ThalwegClient client, String id, byte[] bytes, Author sender,
            @Nullable Integer point) {
        this.settings = settings;
        this.client = client;
        this.id = id;
        this.sender = sender;
        authors = settings.cachedAuthors();
        PackageReader file = new PackageReader(bytes);
        uploads = new Uploads(file.archive);
        Origin origin = Origin.read(file);
        FileContent returned = BodyReader.read(file, origin == null ? Purpose.IMPORT : Purpose.REVIEW);
        List<FileComment> returnedComments = FileComment.read(returned);
        Snapshot snapshot = point == null ? verified(origin)
                : snapshot(point, settings.suggestions(), settings.comments() != null);
        FileContent sent = readBack(snapshot, returned);
        Set<Omission> exported = Set.copyOf(sent.omissions.list());
        returned.omissions.list().stream().filter(each -> !exported.contains(each))
                .forEach(each -> omissions.add(each.kind(), each.content()));
        comparison = new Comparison(snapshot, sent.text, returned.text);
        ChangedPictures.find(comparison, sent, returned, omissions);
        ChangedNumbers.report(comparison, sent, returned, omissions);
        wording = Repetitions.wording(comparison);
        for (Proposal proposal : Differences.find(comparison, omissions)) {
            String key = proposal.id(snapshot.origin, returned.text);
            while (proposals.putIfAbsent(key, proposal) != null) {
                key += "-" + proposals.size();
            }
        }
        comments = ReturnedComments.find(comparison, FileComment.read(sent), returnedComments, omissions);
    }

    private FileContent readBack(Snapshot snapshot, FileContent returned) {
        if (returned.pictures.isEmpty()) {
            return BodyWriter.readBack(snapshot, settings.template(), path -> new byte[0], returned.purpose);
        }
        try (SharedDocument<Container> document = client.openAt(id, snapshot.origin.point(), settings.type()).join()) {
            return BodyWriter.readBack(snapshot, settings.template(), path -> Settings.attachment(document, path),
                    returned.purpose);
        }
    }

    private Snapshot verified(@Nullable Origin origin) {
        if (origin == null) {
            throw new IllegalArgumentException(
                    "the file is no export of this document, or its properties were removed");
        } else if (!origin.document().equals(id) && !id.contains("://")) {
            throw new IllegalArgumentException("the file was exported from another document");
        } else if (origin.comments() && settings.comments() == null) {
            throw new IllegalArgumentException("the file was exported with comments, so its review needs withComments");
        }
        try {
            Snapshot snapshot = snapshot(origin.point(), origin.suggestions(), origin.comments());
            if (snapshot.origin.equals(origin)) {
                return snapshot;
            }
        } catch (CompletionException e) {
            if (Settings.code(e) != 400) {
                throw e;
            }
        }
        throw new IllegalArgumentException(
                "the properties of the file do not match the document at the point " + origin.point());
    }

    private Snapshot snapshot(int point, boolean withSuggestions, boolean withComments) {
        try (SharedDocument<Container> document = client.openAt(id, point, settings.type()).join()) {
            return settings.snapshot(document, point, withSuggestions, withComments);
        } catch (CompletionException e) {
            throw Settings.code(e) != 410 ? e
                    : new ServiceException(Failure.permanent(410, "the file was exported at the point "
                            + point + ", which retention or an erasure has removed from the history"));
        }
    }

    WordFiles.Review merge() {
        if (proposals.isEmpty() && comments.isEmpty()) {
            return new WordFiles.Review(0, 0, List.of(), omissions.list());
        }
        int overtaken = 0;
        while (true) {
            try (Draft<Container> draft = client.draft(id, settings.type()).join()) {
                LaterEdits later = laterEdits(draft);
                // A draft knows only the attachments that were uploaded before it was opened.
                if (!uploadPictures(later)) {
                    WordFiles.Review review = edit(draft, later);
                    if (store(draft, overtaken++ < CONDITIONAL_MERGES)) {
                        return review;
                    }
                }
            }
        }
    }

    /* The edit that has come first could be another upload of the same file. */
    private static boolean store(Draft<?> draft, boolean ifUnchanged) {
        try {
            if (ifUnchanged) {
                FileImport.mergeIfUnchanged(draft);
            } else {
                draft.merge().join();
            }
            return true;
        } catch (CompletionException e) {
            if (!ifUnchanged || Settings.code(e) != 409) {
                throw e;
            }
            return false;
        }
    }

    private LaterEdits laterEdits(Draft<Container> draft) {
        int point = comparison.snapshot.origin.point();
        int latest = draft.sequenceNumber();
        return new LaterEdits(point == latest ? List.of() : client.changes(id, point, latest).join(),
                draft.read(container -> container.handle(settings.text().apply(container))),
                comparison.snapshot.stored.length());
    }

    private boolean wasUploaded(Map.Entry<String, Proposal> proposal, LaterEdits later) {
        return later.ids.contains(proposal.getKey())
                || (later.ids.contains(wording) && !proposal.getValue().isFormat());
    }

    /* Returns whether there were any. */
    private boolean uploadPictures(LaterEdits later) {
        List<JsonObject> pictures = proposals.entrySet().stream().filter(each -> !wasUploaded(each, later))
                .flatMap(each -> each.getValue().insertions()).map(Proposal.Insert::attributes)
                .filter(uploads::lacks).toList();
        if (!pictures.isEmpty()) {
            try (SharedDocument<Container> document = client.openExisting(id, settings.type()).join()) {
                pictures.forEach(picture -> uploads.upload(picture, document));
                document.synced().join();
            }
        }
        return !pictures.isEmpty();
    }

    private WordFiles.Review edit(Draft<Container> draft, LaterEdits later) {
        FlatText present = FlatText.of(settings.contents(draft));
        if (present.length() != later.length()
                || IntStream.range(0, later.positions.length).anyMatch(at -> later.positions[at] != Diff.NONE
                        && present.charAt(later.positions[at]) != comparison.snapshot.stored.charAt(at))) {
            throw new ServiceException(Failure.permanent(409, "the exported text has been replaced by another string"));
        }
        Rebase rebase = new Rebase(comparison, present,
                ReinsertedText.find(comparison.snapshot.stored, present, later.positions));
        Map<String, Proposal> fresh = new LinkedHashMap<>(proposals);
        fresh.values().removeIf(rebase.repetitions::recognize);
        fresh.entrySet().removeIf(each -> wasUploaded(each, later));
        fresh.forEach((key, proposal) -> rebase.add(proposal, tag(key, proposal, rebase), attributes -> {
            JsonObject deletion = Tags.deletion(attributes);
            JsonObject stored = uploads.attached(Tags.without(attributes));
            return deletion == null ? stored
                    : Tags.withDeletion(stored, tag(Origin.hashOf(key, Tags.name(deletion)), deletion));
        }));
        List<TextEdit> edits = rebase.edits();
        NewThreads threads = new NewThreads(rebase.result(), rebase::positionOf, authors, omissions);
        for (ReturnedComments.Added added : comments) {
            if (settings.comments() == null) {
                omissions.add("comment", added.comment().body());
            } else if (!later.ids.contains(added.id())) {
                threads.add(added.thread(), added.id(), added.comment(), added.first() && added.comment().done());
            }
        }
        int count = threads.comments();
        rebase.conflicts.forEach(conflict -> explain(conflict, rebase, threads));
        rebase.superseded.forEach(earlier -> omissions.add("decision", "superseded the suggestion " + earlier));
        settings.edit(draft, edits, threads);
        if (!rebase.superseded.isEmpty()) {
            draft.edit(container -> Suggestions.decline(settings.text().apply(container), rebase.superseded));
        }
        return new WordFiles.Review(rebase.stored.size(), count, rebase.conflicts, omissions.list());
    }

    /* An author can delete a character only once, but a sender can upload the untracked changes of several people. */
    private JsonObject tag(String key, Proposal proposal, Rebase rebase) {
        String whole = key + LaterEdits.ID_SEPARATOR + wording;
        return proposal.tag == null && rebase.overlapsDeletionOf(sender, proposal)
                ? Tags.of(whole, new Author("word:" + whole, "Another reviewer"), now.toEpochMilli())
                : tag(whole, proposal.tag);
    }

    private JsonObject tag(String key, @Nullable JsonObject tracked) {
        return Tags.of(key, tracked == null ? sender : authors.apply(Tags.name(tracked)),
                tracked == null || Tags.time(tracked) == 0 ? now.toEpochMilli() : Tags.time(tracked));
    }

    private void explain(WordFiles.Conflict conflict, Rebase rebase, NewThreads threads) {
        String suggestion = conflict.suggestion();
        if (suggestion == null) {
            return;
        }
        String before = "“" + Xml.cut(conflict.before().strip(), MAX_QUOTE) + "”";
        String after = "“" + Xml.cut(conflict.after().strip(), MAX_QUOTE) + "”";
        String change = conflict.before().equals(conflict.after()) ? "changed the format"
                : conflict.before().isEmpty() ? "inserted " + after
                        : conflict.after().isEmpty() ? "deleted " + before : "replaced " + before + " by " + after;
        int at = rebase.startOf(suggestion);
        threads.add(suggestion + ".conflict", at, rebase.endOf(suggestion), false, new Comment("conflict",
                conflict.author(),
                "In the Word file, this " + change + ". The text here has changed since that file was exported.", now,
                null));
    }
}
