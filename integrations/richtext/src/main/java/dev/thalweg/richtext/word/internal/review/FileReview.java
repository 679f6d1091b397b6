package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.container.Container;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Failure;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.word.WordFiles;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.store.ConflictNotes;
import dev.thalweg.richtext.word.internal.store.InternalComments;
import dev.thalweg.richtext.word.internal.store.NewThreads;
import dev.thalweg.richtext.word.internal.store.ServiceCalls;
import dev.thalweg.richtext.word.internal.store.Settings;
import dev.thalweg.richtext.word.internal.store.Uploads;
import dev.thalweg.text.TextEdit;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Merges a returned file. It is compared with the text at the point of its export, and the differences are then moved past
 * the later edits. A draft of that point could do the latter, but would neither tell the conflicts nor keep the base if
 * both sides have changed a format.
 */
/*
 * A client merges only one file into a document at a time. If another edit is stored first, the client prepares the
 * merge again. Its third attempt is stored in any case.
 */
public final class FileReview {
    /*
     * A review relates five texts. The classes of this package use these names for them:
     *
     *   stored    the document's text at the point of the sent file, with all its suggestions
     *   shown     the part of it that the file was to show
     *   sent      the file from which the reviewer has started. It is one of these:
     *               an export, which is written again and read back
     *               a redline. It also has struck words that the text lacks, and tracks direct edits
     *               a received file. Its point is the one after its merge, so it lacks our edits before that
     *   returned  the uploaded file
     *   present   the document's text now
     *
     * "Stored" alone always means the first. A "stored file" is a redline or a received file, whose bytes StoredFiles keeps,
     * and the "stored form" is the flat encoding of rich text, which all five have.
     *
     * A map "aToB" has the position in b for each character of a, or Diff.NONE if b lacks it:
     *
     *   returned to sent, and back   Comparison, which aligns their words
     *   sent to shown to stored      FlatText.source; Comparison.sentToStored takes both steps
     *   stored to present            LaterEdits, from the history; ReinsertedText adds what was removed and has come back
     *
     * Proposals have stored positions. Rebase places them in the present text, and calls the text with them the result.
     */

    /* After so many merges that another edit has preceded, the next one is unconditional: users may type all the time. */
    private static final int CONDITIONAL_MERGES = 2;
    private static final int MAX_QUOTE = 2_000;

    private final Settings settings;
    private final ThalwegClient client;
    private final String id;
    private final Author sender;
    private final Function<String, Author> authors;
    private final ReturnedFile file;
    private final Omissions omissions;
    private final Uploads uploads;
    private final Instant now = Instant.now();

    public FileReview(Settings settings, ThalwegClient client, String id, ReturnedFile file, Author sender) {
        this.settings = settings;
        this.client = client;
        this.id = id;
        this.file = file;
        this.sender = sender;
        authors = settings.cachedAuthors();
        omissions = new Omissions(file.omissions());
        uploads = new Uploads(file.returned().file.archive);
    }

    /** @param internally whether the comments of the file become internal threads */
    public WordFiles.Review merge(boolean internally) {
        if (!internally || file.comments().isEmpty()) {
            return mergeWith(null);
        }
        try (InternalComments internal = new InternalComments(settings, client, id)) {
            return mergeWith(internal);
        }
    }

    private WordFiles.Review mergeWith(@Nullable InternalComments internal) {
        if (file.proposals().isEmpty() && file.comments().isEmpty()) {
            return new WordFiles.Review(0, 0, List.of(), omissions.list());
        }
        int overtaken = 0;
        while (true) {
            try (Draft<Container> draft = client.draft(id, settings.type()).join()) {
                LaterEdits later = laterEdits(draft);
                // A draft knows only the attachments that were uploaded before it was opened.
                if (!uploadPictures(later)) {
                    WordFiles.Review review = edit(draft, later, internal);
                    if (store(draft, overtaken++ < CONDITIONAL_MERGES)) {
                        if (internal != null) {
                            internal.merged();
                        }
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
                ServiceCalls.mergeIfUnchanged(draft);
            } else {
                draft.merge().join();
            }
            return true;
        } catch (CompletionException e) {
            if (!ifUnchanged || ServiceCalls.code(e) != 409) {
                throw e;
            }
            return false;
        }
    }

    private LaterEdits laterEdits(Draft<Container> draft) {
        int point = file.comparison().snapshot.origin.point();
        int latest = draft.sequenceNumber();
        return new LaterEdits(point == latest ? List.of() : client.changes(id, point, latest).join(),
                draft.read(container -> container.handle(settings.text().apply(container))),
                file.comparison().snapshot.stored.length());
    }

    private boolean wasUploaded(Map.Entry<String, Proposal> proposal, LaterEdits later) {
        return later.ids.contains(proposal.getKey())
                || (later.ids.contains(file.wording()) && !proposal.getValue().isFormat());
    }

    /* Returns whether there were any. */
    private boolean uploadPictures(LaterEdits later) {
        List<JsonObject> pictures = file.proposals().entrySet().stream().filter(each -> !wasUploaded(each, later))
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

    private WordFiles.Review edit(Draft<Container> draft, LaterEdits later, @Nullable InternalComments internal) {
        FlatText present = FlatText.of(settings.contents(draft));
        if (present.length() != later.length()
                || IntStream.range(0, later.storedToPresent.length)
                        .anyMatch(at -> later.storedToPresent[at] != Diff.NONE
                                && present.charAt(later.storedToPresent[at]) != file.comparison().snapshot.stored
                                        .charAt(at))) {
            throw new ServiceException(Failure.permanent(409, "the exported text has been replaced by another string"));
        }
        Rebase rebase = new Rebase(file.comparison(), present,
                ReinsertedText.find(file.comparison().snapshot.stored, present, later.storedToPresent),
                file.revisable());
        Map<String, Proposal> fresh = new LinkedHashMap<>(file.proposals());
        fresh.values().removeIf(rebase.repetitions::recognize);
        fresh.entrySet().removeIf(each -> wasUploaded(each, later));
        fresh.forEach((key, proposal) -> rebase.add(proposal, tag(key, proposal, rebase), attributes -> {
            JsonObject deletion = Tags.deletion(attributes);
            JsonObject stored = uploads.attached(Tags.without(attributes));
            return deletion == null ? stored
                    : Tags.withDeletion(stored, tag(Origin.hashOf(key, Tags.name(deletion)), deletion));
        }));
        List<TextEdit> edits = rebase.edits(file.notes().withFreeLabels(file.comparison().returned, present));
        NewThreads threads = new NewThreads(rebase.result(), rebase::positionOf, authors, omissions);
        NewThreads internalThreads = new NewThreads(rebase.result(), rebase::positionOf, authors, omissions);
        for (ReturnedComments.Added added : file.comments()) {
            if (internal != null) {
                internal.collect(internalThreads, added.thread(), added.id(), added.comment());
            } else if (settings.comments() == null) {
                omissions.add("comment", added.comment().body());
            } else if (!later.ids.contains(added.id())) {
                threads.add(added.thread(), added.id(), added.comment(), added.first() && added.comment().done());
            }
        }
        int count = threads.comments() + internalThreads.comments();
        rebase.conflicts.forEach(conflict -> explain(conflict, rebase, threads));
        rebase.superseded.forEach(earlier -> omissions.add("decision", "superseded the suggestion " + earlier));
        settings.edit(draft, edits, threads);
        if (internal != null && internalThreads.comments() > 0) {
            internal.add(internalThreads, draft, edits);
        }
        if (!rebase.superseded.isEmpty()) {
            draft.edit(container -> Suggestions.decline(settings.text().apply(container), rebase.superseded));
        }
        return new WordFiles.Review(rebase.suggested.size(), count, rebase.conflicts, omissions.list());
    }

    /* An author can delete a character only once, but a sender can upload the untracked changes of several people. */
    private JsonObject tag(String key, Proposal proposal, Rebase rebase) {
        String whole = key + LaterEdits.ID_SEPARATOR + file.wording();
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
        threads.add(ConflictNotes.threadOf(suggestion), at, rebase.endOf(suggestion), false, ConflictNotes.of(
                "In the Word file, this " + change + ". The text here has changed since that file was exported.", now));
    }
}
