package dev.thalweg.richtext.word;

import dev.thalweg.container.Container;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.word.internal.ooxml.Template;
import dev.thalweg.richtext.word.internal.review.FileReview;
import dev.thalweg.richtext.word.internal.review.ReturnedFile;
import dev.thalweg.richtext.word.internal.store.Exports;
import dev.thalweg.richtext.word.internal.store.ServiceCalls;
import dev.thalweg.richtext.word.internal.store.Settings;
import dev.thalweg.richtext.word.internal.write.BodyWriter;
import dev.thalweg.richtext.word.internal.write.Snapshot;
import dev.thalweg.schema.DocumentType;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Imports and exports a rich text as a Word file ({@code .docx}), and merges the changes in a returned file as suggestions
 * and comments. Instances are immutable. This class needs {@code thalweg-jvm}.
 *
 * <pre>{@code
 * var word = WordFiles.of(Contract.TYPE, Contract::text).withComments(Contract::comments);
 * byte[] sent = word.export(client, "lease").join().bytes();
 * WordFiles.Review review = word.review(client, "lease", returned, sender).join();
 * }</pre>
 *
 * <p>Each call runs on a thread of its own. Do not change its bytes until it is done, and do not wait for it on the thread
 * of the client. Its future fails with an {@link IllegalArgumentException} that names the cause if the file is no
 * {@code .docx}, is damaged or encrypted, or exceeds a limit. Nothing has changed then. It fails with a
 * {@link ServiceException} if the service refuses a request.
 *
 * <p>Imports and reviews write in the names of others. So the client must be allowed to edit the text, and must be a
 * moderator if the comments have {@linkplain Comments#rule their rule}.
 *
 * <p>The {@linkplain dev.thalweg.richtext.word package} describes how imports, reviews and redlines treat each kind of
 * content.
 *
 * @param <T> the data types in the document
 */
public final class WordFiles<T> {
    /** The media type of the files, for the header {@code Content-Type}. */
    public static final String MEDIA_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    private static final Executor THREADS = task -> Thread.ofPlatform().name("thalweg-word").daemon().start(task);
    /* The last review of each client and document. The next one waits for it, in case both have the same file. */
    private static final Map<List<?>, CompletableFuture<?>> REVIEWS = new ConcurrentHashMap<>();

    /** An exported file. */
    public static final class Export {
        private final byte[] bytes;
        private final int point;
        private final List<Omission> omissions;

        Export(byte[] bytes, int point, List<Omission> omissions) {
            this.bytes = bytes;
            this.point = point;
            this.omissions = omissions;
        }

        /** Returns the file, without copying it. The array is empty if the file was written to a stream. */
        public byte[] bytes() {
            return bytes;
        }

        /** Returns the sequence number of the exported state. A review needs the history from there on. */
        public int point() {
            return point;
        }

        /** Returns what the file does not have, or has only in part. */
        public List<Omission> omissions() {
            return omissions;
        }
    }

    /**
     * What a returned file has added to the document.
     *
     * @param suggestions the number of new suggestions
     * @param comments    the number of the file's new comments and replies
     * @param omissions   what was not taken over. The kind {@code decision} tells what the reviewer has accepted, declined,
     *                    resolved or deleted of the exported suggestions and comments
     */
    public record Review(int suggestions, int comments, List<Conflict> conflicts, List<Omission> omissions) {
        /** Copies the lists. */
        public Review {
            conflicts = List.copyOf(conflicts);
            omissions = List.copyOf(omissions);
        }
    }

    /**
     * A change in a returned file at a place that another user has changed since the export.
     *
     * <p>A comment on its suggestion says what it has replaced. Redlines and exports leave that comment out.
     *
     * @param suggestion its id, or null if nothing could be suggested, for example because the words are gone
     * @param before     the exported words that it deletes or formats
     * @param after      the words that the file has in their place
     */
    public record Conflict(@Nullable String suggestion, Author author, String before, String after) {}

    /**
     * What the other side has answered.
     *
     * <p>A declined suggestion that you leave pending is tracked again in the next redline. A repeated upload returns
     * the same decisions, and applying them again changes nothing.
     *
     * @param decisions about the tracked changes of the file that they got. Nothing applies them to the text by itself
     */
    public record Response(Review review, List<Decision> decisions) {
        /** Copies the list. */
        public Response {
            decisions = List.copyOf(decisions);
        }

        /** Returns the ids of the suggestions that they have accepted, for {@link Suggestions#accept}. */
        public Set<String> accepted() {
            return suggestions(true);
        }

        /** Returns the ids of the suggestions that they have declined, for {@link Suggestions#decline}. */
        public Set<String> declined() {
            return suggestions(false);
        }

        private Set<String> suggestions(boolean accepted) {
            return decisions.stream().filter(each -> each.accepted() == accepted).map(Decision::suggestion)
                    .filter(Objects::nonNull).collect(Collectors.toUnmodifiableSet());
        }
    }

    /**
     * A tracked change that the other side has accepted or declined as a whole.
     *
     * <p>If they accept a change and then edit some of its words, it is accepted, and their edit becomes a suggestion.
     * If they reject a chain of offers and counter-offers, each is declined. Other words in the place of all that you
     * have inserted are a counter-offer, and no decision.
     *
     * <p>A change that they have decided only in part, or in both ways, is no decision either. Omissions of the kind
     * {@code decision} have its words. After a redline, a suggestion of the sender takes the declined part back. An
     * accepted direct edit without words, such as a paragraph break, is not listed.
     *
     * <p>Their own changes are those that {@code create} and {@code receive} have added, whereas those from
     * {@code review} count as yours. If they decline one of their own, it is listed. If they accept one, it is not, so
     * that your application does not accept it, too. An offer of yours that it replaces is not listed either. The
     * exception is a new paragraph of theirs that you have struck, if only its break is left.
     *
     * @param suggestion its id, or null for a direct edit. If they have declined that, a new suggestion takes it back
     * @param before     the words that it deletes or formats
     * @param after      the words that it puts in their place
     */
    public record Decision(@Nullable String suggestion, boolean accepted, String before, String after) {}

    /**
     * The adjacent open changes of one author in one clause.
     *
     * <p>Changes are listed in the order of the file, and the untracked ones last. A move is a deletion and an
     * insertion. An insertion that the other side has struck is listed for both authors, and apart from words that were
     * struck before it.
     *
     * <p>In the words, {@code [drawing]} stands for a picture. A format has its words before and after, or none if it
     * is that of a paragraph, a table or a section. An untracked format adds its value, such as {@code [level 2]} or
     * {@code [struck through]}.
     *
     * @param kind   {@code text} for a tracked insertion, deletion or replacement, {@code format} for a tracked format, or
     *               {@code untracked} for a pending suggestion of the other side that their file has without tracking.
     *               Later releases can add kinds
     * @param clause its full number with all changes accepted, such as {@code 4.1(a)}, or the first words of a
     *               paragraph without one. Other places are {@code footnote 2}, {@code endnote i}, {@code header},
     *               {@code footer}, {@code text box}, {@code styles} and {@code numbering}
     * @param author the name in the file, which Word can have replaced
     * @param side   {@code ours}, {@code theirs} or {@code unknown}, whatever the name is. It is unknown for what the
     *               text lacks, such as a footer or the number in a reference, and for an insertion of words that the
     *               text already had. It is also unknown for what the sender of a received file has suggested in the
     *               page. Other users of the page count as ours
     * @param before the words that it deletes or formats, with {@code \n} for the end of a paragraph
     * @param after  the words that it puts in their place
     */
    public record Change(String kind, String clause, String author, String side, String before, String after) {}

    /**
     * What the next redline will have.
     *
     * @param changes   those of both sides, in all parts of the file
     * @param omissions those of the redline, and the headers, footers, text boxes and hidden words that the other side
     *                  has changed since their first file
     */
    public record Preview(List<Change> changes, List<Omission> omissions) {
        /** Copies the lists. */
        public Preview {
            changes = List.copyOf(changes);
            omissions = List.copyOf(omissions);
        }
    }

    private final DocumentType<T> type;
    private final Settings settings;

    private WordFiles(DocumentType<T> type, Settings settings) {
        this.type = type;
        this.settings = settings;
    }

    /**
     * Returns the files for a text of some documents, with suggestions and without comments.
     *
     * @param text finds the text in a document. It runs on the client's thread
     */
    public static <T> WordFiles<T> of(DocumentType<T> type, Function<? super T, SharedString> text) {
        Objects.requireNonNull(text, "text");
        return new WordFiles<>(type,
                new Settings(DocumentType.of(type.schema()), container -> text.apply(type.in(container)),
                        null, name -> new Author("word:" + name, name), true, Template.STANDARD, false, false));
    }

    /**
     * Returns these files with comments: exports and redlines have the threads of the text, also resolved ones, and the
     * comments of a file are stored. To keep your threads private but receive a reviewer's, export without this and
     * review with it. No file has internal threads.
     */
    public WordFiles<T> withComments(Function<? super T, Comments> comments) {
        Objects.requireNonNull(comments, "comments");
        return with(container -> comments.apply(type.in(container)), settings.authors(), settings.suggestions(),
                settings.template());
    }

    /**
     * Returns these files with other users for the names in a file. A reviewer can enter any name there, so by default
     * the id is {@code word:} and the name.
     */
    public WordFiles<T> withAuthors(Function<String, Author> authors) {
        return with(settings.comments(), Objects.requireNonNull(authors, "authors"), settings.suggestions(),
                settings.template());
    }

    /**
     * Returns these files with exports that lack the pending suggestions. A redline has only those that are tracked
     * changes of its base. Imports and reviews still make suggestions.
     */
    public WordFiles<T> withoutSuggestions() {
        return with(settings.comments(), settings.authors(), false, settings.template());
    }

    /**
     * Returns these files with the styles, page size, margins, headers and footers of a template. Use the same one for an
     * export and its review.
     *
     * <p>Exports get the page setup of its last section. If its styles number the headings, so does an export, unless
     * the text has a typed number for at least every second heading.
     *
     * <p>Exports use the styles Normal, Heading 1 to 6, List Paragraph, List Continue, Quote, Source Code, Verbatim
     * Char, Horizontal Line, Table Contents, Table Heading, Table Grid and Hyperlink. They add those that the template
     * lacks.
     *
     * @param template a {@code .docx} or {@code .dotx} that you trust. Its text is ignored
     * @throws IllegalArgumentException if it cannot be read, or has the format Strict Open XML
     */
    public WordFiles<T> withStyles(byte[] template) {
        return with(settings.comments(), settings.authors(), settings.suggestions(), new Template(template));
    }

    /**
     * Returns these files for a negotiation with the other side's own file. The received and the sent files are stored
     * where only the scope {@code doc:manage} reads them, so the client needs that scope. Clause numbers, references and
     * notes are computed instead of being typed, which an editor must be able to show.
     *
     * <p>Pass the other side's files to {@link #receive}, and those of your own counsel to {@code review}. That stores
     * their comments as {@linkplain #withInternalReviewComments internal threads}, so they do not leave with a redline.
     *
     * <p>If a file exceeds the limit of attachments or a quota, the call fails with the code 413 or 429 before it
     * changes the text. An export still works with a full quota, but its review then needs the properties of the file.
     */
    public WordFiles<T> withOriginals() {
        return new WordFiles<>(type, new Settings(settings.type(), settings.text(), settings.comments(),
                settings.authors(), settings.suggestions(), settings.template(), true, true));
    }

    /**
     * Returns these files with reviews that keep the comments of a file from the other side, as they always do
     * {@linkplain #withOriginals with originals}. {@code review} stores the comments
     * as {@linkplain dev.thalweg.jvm.comments.InternalThreads internal threads}, also the replies to shared threads. If it
     * cannot, it fails before it changes the text. The suggestions of the file stay visible to all readers, and so do the
     * comments of {@link #create} and {@link #receive}. The latter refuses a file whose comments are internal.
     *
     * <p>If a file is uploaded again, the comments that no internal thread has are added, so a deleted one returns.
     *
     * <p>The client needs the scope {@code doc:internal} or {@code doc:manage}, and must be a moderator if the internal
     * comments have their rule.
     */
    public WordFiles<T> withInternalReviewComments() {
        return new WordFiles<>(type, new Settings(settings.type(), settings.text(), settings.comments(),
                settings.authors(), settings.suggestions(), settings.template(), settings.originals(), true));
    }

    private WordFiles<T> with(@Nullable Function<Container, Comments> comments, Function<String, Author> authors,
            boolean suggestions, Template template) {
        return new WordFiles<>(type,
                new Settings(settings.type(), settings.text(), comments, authors, suggestions, template,
                        settings.originals(), settings.internalComments()));
    }

    /**
     * Creates a document from a file, or fills the empty text of an existing one. Tracked changes become suggestions, and
     * pictures become attachments. If the service refuses the content, the document stays empty. {@link #withOriginals}
     * also stores the file as the base of redlines.
     *
     * <p>If the text has exactly the characters of the file but no base, as after an erasure, the call only stores the
     * file.
     *
     * <p>The text has no margins, columns, page breaks, spacing or borders, and no widths or backgrounds of cells. A
     * light colour is left out if it is readable only on a background that is lost. Content controls, checkboxes and
     * fields other than hyperlinks become their shown text.
     *
     * @return what could not be kept, each thing once; fails with the code 409 if the document already has a text
     */
    public CompletableFuture<List<Omission>> create(ThalwegClient client, String id, byte[] file) {
        return CompletableFuture.supplyAsync(() -> FileImport.run(settings, client, id, file), THREADS);
    }

    /**
     * Exports the text with all edits that the service has stored. The file has the tracking of changes switched on.
     *
     * <p>Without a template, it has A4 pages with page numbers. Mentions become text. Adjacent quotes become one, and
     * so do adjacent lists with bullets.
     *
     * <p>A JPEG photo is turned as its Exif data says. An image at a URL becomes a link or its alternative text. A
     * missing attachment or an AVIF image becomes a grey box.
     */
    public CompletableFuture<Export> export(ThalwegClient client, String id) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        return export(client, id, file).thenApply(done -> new Export(file.toByteArray(), done.point, done.omissions));
    }

    /**
     * Like {@link #export(ThalwegClient, String)}, but writes to a stream, so that only one picture is in memory at a time.
     *
     * @param out stays open. If it fails, so does the future, with an {@link UncheckedIOException}
     */
    public CompletableFuture<Export> export(ThalwegClient client, String id, OutputStream out) {
        return CompletableFuture.supplyAsync(() -> {
            try (Draft<Container> document = client.draft(id, settings.type()).join()) {
                Snapshot snapshot = settings.snapshot(document);
                if (settings.originals()) {
                    negotiation(client, id).noteExport(snapshot);
                }
                return new Export(new byte[0], snapshot.origin.point(),
                        BodyWriter.write(snapshot, settings.template(), path -> ServiceCalls.attachment(document, path),
                                out));
            }
        }, THREADS);
    }

    /**
     * Returns whether a file is stored from which {@link #redline} can be made.
     *
     * @return fails with the code 404 if the document is missing
     * @throws IllegalStateException without {@link #withOriginals}
     */
    public CompletableFuture<Boolean> hasOriginal(ThalwegClient client, String id) {
        return CompletableFuture.supplyAsync(negotiation(client, id)::hasOriginal, THREADS);
    }

    /**
     * Returns the file that {@link #create} or {@link #receive} has stored last, with each difference from the text as a
     * tracked change. The result is stored, too, so that a review can compare with it. If accepting or rejecting its
     * changes would give wrong words, it has omissions of the kind {@code difference}.
     *
     * <p>A suggestion is the other side's if it came from a received file, or if the sender of such a file has made it
     * in the page. If the history no longer has its beginning, an omission of the kind {@code difference} quotes its
     * words that the base lacks.
     *
     * <p>The other parts of the base are copied unchanged, apart from Thalweg's properties and the setting that tracks
     * changes. Pending suggestions keep their times. Words that are typed into a suggestion of your own side get its
     * author. A change stays tracked until the other side decides on it. The {@linkplain dev.thalweg.richtext.word
     * package} says how each edit is tracked.
     *
     * <p>Besides the omissions of an export, a redline has these kinds:
     *
     * <ul>
     * <li>{@code reference}: its target is deleted. A field of the base keeps its old text, and a new one becomes the
     *     text {@code [?]}.
     * <li>{@code field}: the file has a table of contents, which is not updated, or an edited content control is bound
     *     to data, from which Word can fill it again.
     * <li>{@code section}: a deleted or joined paragraph ends a section. Its words are deleted, and its mark stays.
     * <li>{@code object}: a text box, shape or formula stays although its paragraph is deleted.
     * <li>{@code change}: the width, alignment or header of an existing cell, the height of lines, a hidden paragraph
     *     that is to be shown, or new words in a row or column whose deletion is pending. It is also reported if Word
     *     joins two paragraphs that the text keeps apart, or gives them another format.
     * </ul>
     *
     * @param author gets the direct edits, also those inside a suggestion of the other side, which the history tells.
     *               Otherwise, pending suggestions keep their authors
     * @return also fails with the code 404 if there is no such file, and with 422 if it is damaged
     * @throws IllegalStateException without {@link #withOriginals}
     */
    public CompletableFuture<Export> redline(ThalwegClient client, String id, Author author) {
        Objects.requireNonNull(author, "author");
        Negotiation negotiation = negotiation(client, id);
        return CompletableFuture.supplyAsync(() -> negotiation.redline(author), THREADS);
    }

    /**
     * Lists the changes and omissions that {@link #redline} would have now, and stores nothing.
     *
     * <p>The untracked changes include those of words, addresses of links, levels of clauses and strikethrough, but not
     * those of other formats. The omissions, like those of {@link #cleanCopy}, name each header, footer, text box and
     * hidden text whose words are not in the other side's oldest stored file.
     *
     * @return fails like a redline
     * @throws IllegalStateException without {@link #withOriginals}
     */
    public CompletableFuture<Preview> preview(ThalwegClient client, String id, Author author) {
        Objects.requireNonNull(author, "author");
        Negotiation negotiation = negotiation(client, id);
        return CompletableFuture.supplyAsync(() -> negotiation.preview(author), THREADS);
    }

    /**
     * Returns the file for signing: the next {@link #redline} without tracked changes, comments and Thalweg's properties.
     * It stores nothing, and leaves the suggestions of the text pending.
     *
     * <p>Open changes include tracked ones in any part of the file, such as a footer, and your edits that the other
     * side has not answered. The copy has the tracking of changes switched off. It keeps the hidden text and the other
     * properties of their file.
     *
     * @param confirmed the open changes that the file is to accept: none, or the whole list of a {@link #preview} or of a
     *                  refusal for the same author
     * @return fails with an {@link OpenChangesException} if there are open changes and they differ from that list, and
     *         otherwise like a redline
     * @throws IllegalStateException without {@link #withOriginals}
     */
    public CompletableFuture<Export> cleanCopy(ThalwegClient client, String id, Author author, List<Change> confirmed) {
        Objects.requireNonNull(author, "author");
        List<Change> copy = List.copyOf(confirmed);
        Negotiation negotiation = negotiation(client, id);
        return CompletableFuture.supplyAsync(() -> negotiation.cleanCopy(author, copy), THREADS);
    }

    /**
     * Reviews a file of the other side, and stores it as the base of the next {@link #redline}. All that it contains can
     * thus go to them, so pass the files of your own side to {@link #review(ThalwegClient, String, byte[], Author)}
     * instead. After a failure, the call can be repeated. Changed words that the result would not tell otherwise
     * are omissions of the kind {@code difference}.
     *
     * <p>Each file that it takes becomes the base, also your own redline. If you upload an older answer again, it
     * becomes the base, and an omission of the kind {@code base} warns you. After a wrong upload, upload the right
     * file: the result is the same as without the mistake.
     *
     * <p>If two of their reviewers return copies of one file, pass both. The later one is the base, and the next
     * redline tracks the changes of the other in that reviewer's name.
     *
     * @param sender becomes the author of the changes that were not tracked. With {@link #withOriginals}, those next to a
     *               tracked one are part of its suggestion
     * @return fails like a review
     * @throws IllegalStateException    without {@link #withOriginals}
     * @throws IllegalArgumentException if the id of the sender is empty
     */
    public CompletableFuture<Response> receive(ThalwegClient client, String id, byte[] file, Author sender) {
        Settings.requireId(sender);
        Negotiation negotiation = negotiation(client, id);
        return inTurn(client, id, () -> negotiation.receive(file, sender));
    }

    private Negotiation negotiation(ThalwegClient client, String id) {
        if (!settings.originals()) {
            throw new IllegalStateException("this method needs the option withOriginals");
        }
        return new Negotiation(settings, client, id);
    }

    /**
     * Adds what a reviewer has changed in an exported file, as one edit. All changes become suggestions, so the text
     * without suggestions stays as it is. Changes and comments that an earlier upload has added are skipped.
     *
     * <p>{@link #withOriginals} also permits a redline, and a file without properties that resembles a stored one. The
     * base of redlines stays as it is.
     *
     * <p>Tracked changes and comments keep their authors and times. New numbers of computed clauses are no change. A
     * picture that the reviewer inserts, deletes or moves becomes a suggestion.
     *
     * <p>Other changes of pictures and restarts of numbers are omissions, at each upload of the file. Examples are
     * {@code exchanged or compressed: Floor plan} and {@code starts at 5: Pay the deposit}. The reviewer's decisions
     * about suggestions and threads are omissions too, so these stay as they are.
     *
     * @param sender becomes the author of the changes that were not tracked. With {@link #withOriginals}, those next to a
     *               tracked one are part of its suggestion
     * @return also fails with an {@link IllegalArgumentException} if the file is no export of this document, and with the
     *         code 410 if the history no longer has the point of the export
     * @throws IllegalArgumentException if the id of the sender is empty
     */
    public CompletableFuture<Review> review(ThalwegClient client, String id, byte[] file, Author sender) {
        return startReview(client, id, file, sender, null);
    }

    /**
     * Like {@link #review(ThalwegClient, String, byte[], Author)}, for a file whose properties were removed.
     *
     * <p>Use the options of the export, to which you may add {@link #withComments}. The result quotes none of your
     * comments.
     *
     * @param point the {@link Export#point} that you have stored. Never take it from a user: the result can quote the text
     *              at that point. It is ignored if the text has an original
     */
    public CompletableFuture<Review> review(ThalwegClient client, String id, byte[] file, Author sender, int point) {
        return startReview(client, id, file, sender, point);
    }

    private CompletableFuture<Review> startReview(ThalwegClient client, String id, byte[] file, Author sender,
            @Nullable Integer point) {
        Settings.requireId(sender);
        return inTurn(client, id, () -> settings.originals() ? negotiation(client, id).review(file, sender, point)
                : new FileReview(settings, client, id,
                        ReturnedFile.read(new Exports(settings, client, id), file, point),
                        sender).merge(settings.internalComments()));
    }

    private static <R> CompletableFuture<R> inTurn(ThalwegClient client, String id, Supplier<R> review) {
        List<?> key = List.of(client, id);
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        CompletableFuture<?> previous = REVIEWS.put(key, ended);
        CompletableFuture<?> turn = previous == null ? CompletableFuture.completedFuture(true) : previous;
        // A copy, because a cancelled task would not run, and so never let the next one begin.
        return turn.thenApplyAsync(ready -> review.get(), THREADS)
                .whenComplete((result, failure) -> {
                    REVIEWS.remove(key, ended);
                    ended.complete(true);
                }).copy();
    }
}
