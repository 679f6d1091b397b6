package dev.thalweg.richtext.word;

import dev.thalweg.container.Container;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.FullQuota;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Failure;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.word.WordFiles.Decision;
import dev.thalweg.richtext.word.internal.check.AnswerCheck;
import dev.thalweg.richtext.word.internal.check.ChangeList;
import dev.thalweg.richtext.word.internal.check.PlainFile;
import dev.thalweg.richtext.word.internal.check.RedlineCheck;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.redline.CleanCopy;
import dev.thalweg.richtext.word.internal.redline.OwnWords;
import dev.thalweg.richtext.word.internal.redline.Redline;
import dev.thalweg.richtext.word.internal.review.FileReview;
import dev.thalweg.richtext.word.internal.review.FileSearch;
import dev.thalweg.richtext.word.internal.review.LaterEdits;
import dev.thalweg.richtext.word.internal.review.ReturnedFile;
import dev.thalweg.richtext.word.internal.store.ChangeOwners;
import dev.thalweg.richtext.word.internal.store.Exports;
import dev.thalweg.richtext.word.internal.store.InternalComments;
import dev.thalweg.richtext.word.internal.store.ServiceCalls;
import dev.thalweg.richtext.word.internal.store.Settings;
import dev.thalweg.richtext.word.internal.store.StoredFiles;
import dev.thalweg.richtext.word.internal.store.StoredFiles.Entry;
import dev.thalweg.richtext.word.internal.store.SuggestionHistory;
import dev.thalweg.richtext.word.internal.write.Snapshot;
import dev.thalweg.text.internal.SuggestionKeys;
import java.io.ByteArrayOutputStream;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends and receives the files of a text that keeps its originals. */
record Negotiation(Settings settings, ThalwegClient client, String id) {
    /** Ends the ids of the suggestions that come with the first file. */
    static final String IMPORTED = LaterEdits.ID_SEPARATOR + "original";

    /** @param fill gives the document the text of the file, or fails */
    void create(byte[] file, @Nullable Origin origin, Runnable fill) {
        try (StoredFiles files = new StoredFiles(settings, client, id)) {
            Entry entry = upload(files, file);
            fill.run();
            makeBase(files, entry, origin == null ? Map.of()
                    : Map.of(StoredFiles.IMPORTED_HASHES, Set.of(Origin.hashOf(origin.hash()))));
        }
    }

    boolean hasOriginal() {
        try (StoredFiles files = new StoredFiles(settings, client, id)) {
            return files.base() != null;
        }
    }

    /** The next redline. Its omissions include those of the check. */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Next(Entry entry, Snapshot snapshot, Redline.Result result, byte[] bytes, boolean isStored,
            PlainFile plain, Omissions omissions) {}

    WordFiles.Export redline(Author author) {
        return withNext(author, (files, next) -> {
            Entry entry = next.isStored ? next.entry : files.upload(next.entry.with(next.result.owners()), next.bytes);
            files.put(sent(entry, next.snapshot), Map.of(StoredFiles.OUR_NAMES, next.result.authors()));
            return new WordFiles.Export(next.bytes, next.snapshot.origin.point(), next.omissions.list());
        });
    }

    WordFiles.Preview preview(Author author) {
        return withNext(author, (files, next) -> {
            compareWithFirst(files, next);
            return new WordFiles.Preview(changes(files, next), next.omissions.list());
        });
    }

    WordFiles.Export cleanCopy(Author author, List<WordFiles.Change> confirmed) {
        return withNext(author, (files, next) -> {
            List<WordFiles.Change> changes = changes(files, next);
            if (!changes.isEmpty() && !changes.equals(confirmed)) {
                throw new OpenChangesException(changes);
            }
            compareWithFirst(files, next);
            byte[] file = CleanCopy.of(next.bytes);
            RedlineCheck.clean(PlainFile.read(file), next.result.text(), next.omissions);
            return new WordFiles.Export(file, next.snapshot.origin.point(),
                    next.omissions.list().stream().filter(each -> !each.kind().equals("comment")).toList());
        });
    }

    /* An untracked change of a footer is no suggestion, so it would otherwise be reported only when it arrives. */
    private static void compareWithFirst(StoredFiles files, Next next) {
        List<Entry> received = received(files).toList();
        byte[] first = received.size() < 2 ? new byte[0] : files.bytes(received.getLast());
        if (first.length > 0) {
            RedlineCheck.outsideOfText(next.result.base(), Redline.read(first), next.omissions);
        }
    }

    private static Stream<Entry> received(StoredFiles files) {
        return files.history().stream().filter(entry -> entry.is(StoredFiles.RECEIVED));
    }

    private static List<WordFiles.Change> changes(StoredFiles files, Next next) {
        return ChangeList.of(next.isStored ? new PlainFile(next.result.written()) : next.plain, next.result.text(),
                theirs(files), senders(files));
    }

    private <R> R withNext(Author author, BiFunction<StoredFiles, Next, R> use) {
        // First: a text that is older than the base would strike the other side's latest changes.
        try (StoredFiles files = new StoredFiles(settings, client, id);
                Draft<Container> document = client.draft(id, settings.type()).join()) {
            Entry base = files.base();
            if (base == null) {
                throw new ServiceException(Failure.permanent(404, "the document " + document.id()
                        + " has no original file: none was received, or an erasure has deleted it"));
            }
            byte[] original = files.bytes(base);
            if (original.length == 0) {
                throw new ServiceException(Failure.permanent(422, "the original file of the document " + document.id()
                        + " is damaged or missing; receive it again"));
            }
            Snapshot snapshot = settings.snapshot(document);
            Redline.Base received = read(files, base, original, author);
            Predicate<String> senders = senders(files);
            Predicate<JsonObject> theirs = tag -> received.isTheirs().test(SuggestionKeys.id(tag))
                    || (senders.test(SuggestionKeys.author(tag)) && !SuggestionKeys.id(tag).equals(OwnWords.ID));
            OwnWords own = OwnWords.find(received.content().text, snapshot.stored, theirs,
                    () -> history(files, document, snapshot));
            // Earlier releases have stored redlines of the same state with these words in their name.
            String hash = StoredFiles.REDLINE + "-" + Origin.hashOf(base.hash(), author,
                    state(snapshot) + (own.isEmpty() ? "" : List.of(own.inserted(), own.deleted())));
            Entry entry = files.find(hash);
            entry = entry != null ? entry
                    : new Entry(StoredFiles.REDLINE, hash).with("time", JsonValue.of(System.currentTimeMillis()));
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            Redline.Result result = Redline.write(original, received, snapshot.withHash(hash), own, author,
                    Tags.time(entry.values()), path -> ServiceCalls.attachment(document, path), out);
            byte[] stored = files.bytes(entry);
            // The same state gives the same file.
            byte[] file = stored.length == 0 ? out.toByteArray() : stored;
            PlainFile plain = stored.length == 0 ? new PlainFile(result.written()) : PlainFile.read(stored);
            Omissions omissions = new Omissions(result.omissions());
            RedlineCheck.accepted(plain, result.text(), omissions);
            BitSet acceptable = ChangeOwners.acceptable(result.base().text);
            PlainFile plainBase = new PlainFile(result.base());
            RedlineCheck.rejected(plain, plainBase, acceptable::get, acceptable::get, omissions);
            RedlineCheck.authors(plain, plainBase, result.text(), author, theirs, own.unverified(), omissions);
            return use.apply(files, new Next(entry, snapshot, result, file, stored.length > 0, plain, omissions));
        }
    }

    private static Redline.Base read(StoredFiles files, Entry base, byte[] original, Author author) {
        FileContent content = Redline.read(original);
        Set<String> ours = new HashSet<>(files.members(StoredFiles.OUR_NAMES));
        ours.add(Tags.shownName(author.name()));
        ChangeOwners.read(base, ours, content);
        return new Redline.Base(base, content, ours, theirs(files));
    }

    private SuggestionHistory history(StoredFiles files, Draft<Container> document, Snapshot snapshot) {
        return SuggestionHistory.read(new Exports(settings, client, id),
                files.entries().stream().map(Entry::point).distinct().sorted().toList(), snapshot,
                document.read(container -> container.handle(settings.text().apply(container))), theirs(files));
    }

    /** Lets a review recognize an export without its properties. An export must also work if the storage is full. */
    void noteExport(Snapshot snapshot) {
        try (StoredFiles files = new StoredFiles(settings, client, id)) {
            files.put(sent(new Entry(StoredFiles.EXPORT, state(snapshot)), snapshot), Map.of());
        } catch (CompletionException e) {
            if (FullQuota.of(e).isEmpty()) {
                throw e;
            }
        }
    }

    /* Unlike the point, it stays the same while users only come and go. */
    private static String state(Snapshot snapshot) {
        return Origin.hashOf(snapshot.origin.document(), snapshot.origin.suggestions(), snapshot.origin.comments(),
                snapshot.shown.contents(UnaryOperator.identity()), snapshot.threads);
    }

    private static Entry sent(Entry entry, Snapshot snapshot) {
        return entry.with("point", JsonValue.of(snapshot.origin.point()))
                .with("suggestions", JsonValue.of(snapshot.origin.suggestions()))
                .with("comments", JsonValue.of(snapshot.origin.comments()));
    }

    /** @param point that of an export without properties, which counts only if the text has no original */
    WordFiles.Review review(byte[] file, Author sender, @Nullable Integer point) {
        try (StoredFiles files = new StoredFiles(settings, client, id)) {
            Exports exports = new Exports(settings, client, id);
            return new FileReview(settings, client, id, point != null && files.base() == null
                    ? ReturnedFile.read(exports, file, point)
                    : new FileSearch(exports, files, theirs(files), file, false).compare(), sender)
                    .merge(true);
        }
    }

    /** Each step can be repeated, and the last one makes the file the base. */
    WordFiles.Response receive(byte[] file, Author sender) {
        try (StoredFiles files = new StoredFiles(settings, client, id)) {
            FileSearch search = new FileSearch(new Exports(settings, client, id), files, theirs(files), file, true);
            ReturnedFile returned = search.compare();
            refuseAdvice(returned);
            Redline.requireWritable(file);
            Entry entry = upload(files, file);
            List<Decision> decisions = returned.decisions().list(theirs(files));
            JsonValue compared = JsonValue.of(search.compared());
            Stream<PlainFile> earlier = received(files).filter(each -> compared.equals(each.values().get("compared")))
                    .map(files::bytes).filter(bytes -> bytes.length > 0).map(PlainFile::read);
            WordFiles.Review review = mergeAndCheck(returned, sender, decisions, earlier, search.laterRedline());
            if (replacesLaterFile(files, entry)) {
                review = withOlderBase(review);
            }
            makeBase(files, entry.with("compared", compared).with(returned.members()),
                    Map.of(StoredFiles.THEIR_WORDINGS, Set.of(returned.wording()), StoredFiles.SENDERS,
                            Set.of(Origin.hashOf(sender.id()))));
            return new WordFiles.Response(review, decisions);
        }
    }

    private void refuseAdvice(ReturnedFile file) {
        long internal = file.commentIds().isEmpty() ? 0 : InternalComments.count(client, id, file.commentIds());
        if (internal > 0) {
            throw new IllegalArgumentException("the file was reviewed as one of your own side, and " + internal
                    + " of its comments are internal. If it is from the other side, delete these threads first");
        }
    }

    private static boolean replacesLaterFile(StoredFiles files, Entry entry) {
        return entry.values().has("point") && !Objects.equals(files.base(), files.find(entry.hash()))
                && received(files)
                        .anyMatch(other -> !other.hash().equals(entry.hash()) && other.point() >= entry.point());
    }

    /* A user can mean to take a wrong upload back, but can also have picked last round's file. */
    private static WordFiles.Review withOlderBase(WordFiles.Review review) {
        Omissions omissions = new Omissions(review.omissions());
        omissions.add("base", "this file was received before, and now replaces a later one as the base of redlines."
                + " If that is a mistake, upload the later file again");
        return new WordFiles.Review(review.suggestions(), review.comments(), review.conflicts(), omissions.list());
    }

    private WordFiles.Review mergeAndCheck(ReturnedFile file, Author sender, List<Decision> decisions,
            Stream<PlainFile> earlier, @Nullable FileContent laterRedline) {
        PlainFile sent = new PlainFile(file.sent());
        PlainFile returned = new PlainFile(file.returned());
        WordFiles.Review review = new FileReview(settings, client, id, file, sender).merge(false);
        WordFiles.Response response = new WordFiles.Response(review, decisions);
        Omissions omissions = new Omissions(review.omissions());
        if (laterRedline != null) {
            AnswerCheck.unanswered(new PlainFile(laterRedline), sent, omissions);
        }
        // The draft is never merged. It shows what the application will get from the decisions.
        try (Draft<Container> draft = client.draft(id, settings.type()).join()) {
            FlatText merged = FlatText.of(settings.contents(draft));
            if (!decisions.isEmpty()) {
                draft.edit(container -> {
                    Suggestions.accept(settings.text().apply(container), response.accepted());
                    Suggestions.decline(settings.text().apply(container), response.declined());
                });
            }
            AnswerCheck.run(sent, returned, earlier, new AnswerCheck.Result(merged,
                    FlatText.of(settings.contents(draft)), decisions, each -> each.endsWith(file.wording())),
                    omissions);
        }
        return new WordFiles.Review(review.suggestions(), review.comments(), review.conflicts(), omissions.list());
    }

    private static Predicate<String> theirs(StoredFiles files) {
        Set<String> wordings = files.members(StoredFiles.THEIR_WORDINGS);
        return suggestion -> suggestion.endsWith(IMPORTED)
                || wordings.contains(suggestion.substring(suggestion.lastIndexOf(LaterEdits.ID_SEPARATOR) + 1));
    }

    private static Predicate<String> senders(StoredFiles files) {
        Set<String> hashes = files.members(StoredFiles.SENDERS);
        Map<String, Boolean> known = new HashMap<>();
        return user -> known.computeIfAbsent(user, absent -> hashes.contains(Origin.hashOf(user)));
    }

    /* The service refuses a file that exceeds a limit or a quota. */
    private static Entry upload(StoredFiles files, byte[] file) {
        String checksum = Origin.checksum(file);
        return files.upload(Objects.requireNonNullElse(files.find(checksum), new Entry(StoredFiles.RECEIVED, checksum)),
                file);
    }

    /* The text has the changes of the file by now. */
    private void makeBase(StoredFiles files, Entry entry, Map<String, Set<String>> members) {
        files.put(entry.values().has("point") ? entry
                : entry.with("point", JsonValue.of(client.read(id, settings.type(), Container::sequenceNumber).join())),
                members);
    }
}
