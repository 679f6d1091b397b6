package org.example.board;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTextFormat;
import dev.thalweg.richtext.RichTexts;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.example.board.Accounts.BoardInfo;
import org.example.board.BoardDocuments.Card;
import org.example.board.BoardDocuments.Cards;
import org.springframework.stereotype.Service;

/** Writes a board or a card as a ZIP file with Markdown and its images. */
@Service
class Export {
    /** @param images the paths of the attachments, which the text has in place of their files */
    record Markdown(String text, List<String> images) {}

    private static final Pattern ATTACHMENT = Pattern.compile("(?<=]\\()/_blobs/[\\w-]+");

    /** The extensions of files by a pattern for their first bytes. A blob has no name or type. */
    private static final Map<String, String> EXTENSIONS = Map.of(".PNG", ".png", "\\xFF\\xD8", ".jpg", "GIF8", ".gif",
            "RIFF....WEBP", ".webp", "....ftypavif", ".avif", "BM", ".bmp");

    private final ThalwegClient client;

    Export(ThalwegClient client) {
        this.client = client;
    }

    void write(BoardInfo board, OutputStream out) throws IOException {
        try (var document = client.openExisting(board.id(), BoardDocuments.CARDS).join()) {
            zip(document, "board.md", document.read(cards -> board(cards, board.title())), out);
        }
    }

    private static Markdown board(Cards board, String title) {
        var text = new StringBuilder(line("#", title));
        List<String> images = new ArrayList<>();
        for (var column : board.tree().root().value().columns()) {
            text.append(line("##", column.title()));
            for (var card : column.cards()) {
                Markdown markdown = card(board, card);
                text.append(markdown.text());
                images.addAll(markdown.images());
            }
        }
        return new Markdown(text.toString(), images);
    }

    static Markdown card(Cards board, Card card) {
        var text = new StringBuilder(line("###", card.title()));
        card.assignee().ifPresent(name -> text.append(line("Assigned to", name)));
        String description = board.description(card, RichTextFormat.MARKDOWN.withAttachmentUrls(path -> path)::export);
        text.append(description.isBlank() ? "" : description.strip() + "\n\n");
        List<String> images = new ArrayList<>();
        board.objects().find(card.description(), SharedString.TYPE)
                .ifPresent(string -> images.addAll(RichTexts.attachments(string.collaborative())));
        for (int i = 0; i < card.images().size(); i++) {
            images.add(card.images().get(i).path());
            text.append("![Image %d](%s)\n\n".formatted(i + 1, images.getLast()));
        }
        return new Markdown(text.toString(), images);
    }

    static void zip(SharedDocument<?> document, String name, Markdown markdown, OutputStream out) throws IOException {
        var zip = new ZipOutputStream(out);
        Map<String, String> files = new HashMap<>();
        for (String path : new LinkedHashSet<>(markdown.images())) {
            files.put(path, addImage(zip, document, path, files.size() + 1).orElse("not-uploaded-yet"));
        }
        zip.putNextEntry(new ZipEntry(name));
        zip.write(ATTACHMENT.matcher(markdown.text())
                .replaceAll(path -> files.getOrDefault(path.group(), path.group())).getBytes(UTF_8));
        // Only after success, so that an incomplete export is no valid file.
        zip.finish();
    }

    /** Returns the name of the file, unless the image has not been uploaded yet. */
    private static Optional<String> addImage(ZipOutputStream zip, SharedDocument<?> document, String path, int number)
            throws IOException {
        byte[] bytes;
        try {
            bytes = document.readBlob(new Handle(path)).join();
        } catch (CompletionException error) {
            if (error.getCause() instanceof ServiceException cause && cause.failure().code() == 404) {
                return Optional.empty();
            }
            throw error;
        }
        String start = new String(bytes, 0, Math.min(bytes.length, 12), ISO_8859_1);
        String name = "images/" + number + EXTENSIONS.keySet().stream()
                .filter(pattern -> start.matches("(?s)" + pattern + ".*")).findAny().map(EXTENSIONS::get).orElse("");
        zip.putNextEntry(new ZipEntry(name));
        zip.write(bytes);
        return Optional.of(name);
    }

    private static String line(String start, String words) {
        return start + " " + words.replaceAll("[\\\\`*_~\\[\\]<>#&]", "\\\\$0").replaceAll("\\s+", " ") + "\n\n";
    }
}
