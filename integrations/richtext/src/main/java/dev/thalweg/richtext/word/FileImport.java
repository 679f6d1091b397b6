package dev.thalweg.richtext.word;

import dev.thalweg.container.Container;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.platform.Failure;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.read.FileComment;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.store.NewText;
import dev.thalweg.richtext.word.internal.store.NewThreads;
import dev.thalweg.richtext.word.internal.store.ServiceCalls;
import dev.thalweg.richtext.word.internal.store.Settings;
import dev.thalweg.richtext.word.internal.store.Uploads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Fills a new document with a file. */
final class FileImport {
    private FileImport() {}

    static List<Omission> run(Settings settings, ThalwegClient client, String id, byte[] bytes) {
        FileContent content = settings.read(new PackageReader(bytes), styles -> FileContent.Purpose.IMPORT);
        FlatText text = NewText.withBlockImages(content.text);
        Function<String, Author> authors = settings.cachedAuthors();
        int[] positions = Diff.invert(IntStream.range(0, text.length()).map(text::source).toArray(),
                content.text.length());
        NewThreads threads = new NewThreads(text, at -> positions[at], authors, content.omissions);
        Map<String, String> threadIds = new HashMap<>();
        for (FileComment comment : FileComment.read(content)) {
            String thread = threadIds.getOrDefault(comment.parent(), UUID.randomUUID().toString());
            threadIds.put(comment.id(), thread);
            if (settings.comments() == null) {
                content.omissions.add("comment", comment.body());
            } else {
                threads.add(thread, UUID.randomUUID().toString(), comment, comment.done());
            }
        }
        try (SharedDocument<Container> document = client.open(id, settings.type()).join()) {
            Negotiation negotiation = new Negotiation(settings, client, id);
            // An earlier call has failed after it had filled the document, or an erasure has deleted the file.
            boolean filled = settings.originals() && hasCharacters(FlatText.of(settings.contents(document)), text)
                    && !negotiation.hasOriginal();
            if (!filled) {
                requireEmpty(settings, document);
            }
            Runnable fill = filled ? () -> {} : () -> {
                Uploads uploads = new Uploads(content.file.archive);
                for (int at = 0; at < text.length(); at = text.runEnd(at)) {
                    uploads.upload(text.attributes(at), document);
                }
                document.synced().join();
                try (Draft<Container> draft = client.draft(id, settings.type()).join()) {
                    requireEmpty(settings, draft);
                    settings.edit(draft,
                            NewText.edits(text, authors, uploads, settings.originals() ? Negotiation.IMPORTED : ""),
                            threads);
                    ServiceCalls.mergeIfUnchanged(draft);
                }
            };
            if (settings.originals()) {
                negotiation.create(bytes, Origin.read(content.file), fill);
            } else {
                fill.run();
            }
        }
        return content.omissions.list();
    }

    private static boolean hasCharacters(FlatText text, FlatText other) {
        return text.length() > 0 && text.substring(0, text.length()).equals(other.substring(0, other.length()));
    }

    private static void requireEmpty(Settings settings, SharedDocument<Container> document) {
        if (!settings.contents(document).isEmpty()) {
            throw new ServiceException(Failure.permanent(409, "the document " + document.id() + " already has a text"));
        }
    }
}
