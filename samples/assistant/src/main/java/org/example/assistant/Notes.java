package org.example.assistant;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.MarkdownAppender;
import dev.thalweg.richtext.RichTextFormat;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.DocumentType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Service;

/** Reads the shared notes, and suggests changes as the user "Assistant". Refusals of the service are thrown by {@code join}. */
@Service
class Notes {
    static final String ID = "notes";
    static final DocumentType<SharedString> TYPE = DocumentType.of(parts -> parts.object("text", SharedString.TYPE));
    private static final String FIRST = """
            # Field trip

            We leave on Monday at eight. Everyone brings boots and lunch.
            """;

    /** @param sequenceNumber the point in the history at which the notes had this content */
    record Version(int sequenceNumber, String markdown) {}

    private final ThalwegClient client;
    private final Author assistant;

    Notes(ThalwegClient client, @Value("${thalweg.user}") String name) {
        this.client = client;
        assistant = new Author(name, name);
        client.open(ID, TYPE, text -> RichTexts.setMarkdown(text.collaborative(), FIRST)).join().close();
    }

    /** Returns the notes without their pending suggestions. */
    Version read() {
        try (Draft<SharedString> draft = client.draft(ID, TYPE).join()) {
            return new Version(draft.sequenceNumber(), draft.read(text -> RichTexts.toMarkdown(text.collaborative())));
        }
    }

    /**
     * Suggests the differences in a draft of the version that was read, so that what people have typed since then stays.
     * Nothing is kept between the two calls.
     *
     * @return what the text could not keep of the Markdown
     */
    List<Omission> revise(int sequenceNumber, String markdown) {
        try (Draft<SharedString> draft = client.draft(ID, sequenceNumber, TYPE).join()) {
            List<Omission> omissions = new ArrayList<>();
            draft.edit(text -> omissions.addAll(RichTextFormat.MARKDOWN.set(Suggestions.by(assistant, text), markdown)));
            draft.merge().join();
            return omissions;
        }
    }

    /**
     * Suggests Markdown at the end while it arrives, and stops at the first chunk that a rule rejects.
     *
     * @return what the text could not keep of the Markdown
     */
    List<Omission> append(Stream<String> chunks) {
        try (var document = client.openExisting(ID, TYPE).join()) {
            MarkdownAppender appender = document.read(text -> RichTexts.append(Suggestions.by(assistant, text)));
            List<Omission> omissions = new ArrayList<>();
            try {
                chunks.forEachOrdered(chunk -> {
                    document.edit(text -> appender.write(chunk));
                    document.synced().join();
                });
            } finally {
                document.edit(text -> omissions.addAll(appender.finish()));
            }
            document.synced().join();
            return omissions;
        }
    }
}
