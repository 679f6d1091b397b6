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
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.example.board.Accounts.BoardInfo;
import org.example.board.BoardDocuments.Cards;
import org.springframework.stereotype.Service;

/** Writes a board as a ZIP file with {@code board.md} and its images. */
@Service
class Export {
    /** The extensions of files by a pattern for their first bytes. A blob has no name or type. */
    private static final Map<String, String> EXTENSIONS = Map.of(".PNG", ".png", "\\xFF\\xD8", ".jpg", "GIF8", ".gif",
            "RIFF....WEBP", ".webp", "....ftypavif", ".avif", "BM", ".bmp");

    private final ThalwegClient client;

    Export(ThalwegClient client) {
        this.client = client;
    }

    void write(BoardInfo board, OutputStream out) throws IOException {
        try (var document = client.openExisting(board.id(), BoardDocuments.CARDS).join()) {
            var zip = new ZipOutputStream(out);
            Map<String, String> files = new HashMap<>();
            for (String path : document.read(Export::images)) {
                addImage(zip, document, path, files.size() + 1).ifPresent(name -> files.put(path, name));
            }
            String markdown = heading("#", board.title()) + document.read(cards -> markdown(cards, files));
            zip.putNextEntry(new ZipEntry("board.md"));
            zip.write(markdown.getBytes(UTF_8));
            // Only after success, so that an incomplete export is no valid file.
            zip.finish();
        }
    }

    /** Returns the paths of the images in descriptions and on cards. */
    private static Set<String> images(Cards board) {
        Set<String> paths = new LinkedHashSet<>();
        for (var column : board.tree().root().value().columns()) {
            for (var card : column.cards()) {
                board.objects().find(card.description(), SharedString.TYPE)
                        .ifPresent(text -> paths.addAll(RichTexts.attachments(text.collaborative())));
                card.images().forEach(image -> paths.add(image.path()));
            }
        }
        return paths;
    }

    private static String markdown(Cards board, Map<String, String> files) {
        var format = RichTextFormat.MARKDOWN.withAttachmentUrls(path -> files.getOrDefault(path, "not-uploaded-yet"));
        var markdown = new StringBuilder();
        int number = 0;
        for (var column : board.tree().root().value().columns()) {
            markdown.append(heading("##", column.title()));
            for (var card : column.cards()) {
                String text = board.description(card, format::export).strip();
                markdown.append(heading("###", card.title())).append(text.isEmpty() ? "" : text + "\n\n");
                for (Handle image : card.images()) {
                    String file = files.get(image.path());
                    number++;
                    markdown.append(file == null ? "*Image " + number + " has not been uploaded yet.*\n\n"
                            : "![Image " + number + "](" + file + ")\n\n");
                }
            }
        }
        return markdown.toString();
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

    private static String heading(String level, String title) {
        return level + " " + title.replaceAll("[\\\\`*_~\\[\\]<>#&]", "\\\\$0").replaceAll("\\s+", " ") + "\n\n";
    }
}
