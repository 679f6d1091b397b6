package dev.thalweg.agents;

import static dev.thalweg.agents.Layout.TYPES;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.richtext.internal.Reviewing;
import dev.thalweg.schema.TreeType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tool that reads. Each object has a line with its path, so that a model never counts rows.
 *
 * <p>A path has the part, and the stored keys and indexes below it. In a key, {@code %}, {@code /} and control
 * characters are percent-encoded. Comments, values and unusual names are JSON strings. A table that Markdown cannot
 * express is one line of HTML, which all its suggestions follow.
 */
final class ReadTool {
    private final Call call;
    private final Page page;
    private final boolean outline;
    private final String section;
    private final @Nullable Comments comments;
    /* The open threads that have not been written, by the handle of their text or by their part and node. */
    private final Map<Object, List<CommentThread>> threads = new LinkedHashMap<>();

    private ReadTool(Call call, Container document, Page page, boolean outline, String section) {
        this.call = call;
        this.page = page;
        this.outline = outline;
        this.section = section;
        comments = call.layout().comments() == null ? null : call.comments(document);
        for (CommentThread thread : comments == null ? List.<CommentThread>of() : comments.threads()) {
            Target target = thread.target();
            if (thread.resolved() == null) {
                threads.computeIfAbsent(target == null ? thread.text() : List.of(target.part(), target.node()),
                        key -> new ArrayList<>()).add(thread);
            }
        }
    }

    static String run(Call call, JsonObject arguments) throws ProtocolException {
        String path = Objects.requireNonNullElse(arguments.optionalString("path"), "");
        Page page = new Page(Objects.requireNonNullElse(arguments.optionalString("find"), ""),
                arguments.optionalInteger("from", 0, Integer.MAX_VALUE, 0),
                arguments.optionalInteger("size", Page.MIN_SIZE, Page.MAX_SIZE, Page.DEFAULT_SIZE),
                arguments.optionalInteger("context", 0, Page.MAX_SIZE, 0));
        boolean outline = JsonValue.of(true).equals(arguments.get("outline"));
        String section = Objects.requireNonNullElse(arguments.optionalString("section"), "").strip();
        try (Draft<Container> draft = call.draft()) {
            return "version " + draft.sequenceNumber() + "\n"
                    + draft.read(
                            document -> new ReadTool(call, document, page, outline, section).write(document, path));
        }
    }

    private String write(Container document, String path) {
        boolean whole = path.isEmpty() || path.equals("/");
        if (!section.isEmpty()) {
            List<Place> texts = (whole ? call.layout().parts().stream().map(part -> Place.of(document, part))
                    : Stream.of(Place.at(document, call.layout(), path)))
                    .filter(place -> place.text() != null && isRich(place)).toList();
            Errors.require(texts.size() == 1, "A section needs the path of its rich text.");
            write(texts.getFirst(), Objects.requireNonNull(texts.getFirst().text()));
        } else if (whole) {
            call.layout().parts().forEach(part -> write(Place.of(document, part)));
            // A text that has not been reached can belong to any part.
            threads.values().removeIf(each -> !Threads.isDeclared(call.layout(), each.getFirst().target()));
            List.copyOf(threads.keySet()).forEach(key -> writeThreads(key, null));
        } else {
            write(Place.at(document, call.layout(), path));
        }
        return page.result();
    }

    private void write(Place place) {
        if (page.isFull()) {
            return;
        }
        SharedString text = place.text();
        List<Place> below = List.of();
        if (text != null) {
            write(place, text);
        } else if (!place.exists() || isSimple(place)) {
            page.add(place.path() + " " + (place.exists() ? simple(place).toJson() : "has no value"));
        } else {
            below = writeLine(place);
        }
        String id = place.identifier();
        if (place.parent() == null) {
            writeThreads(List.of(place.part().key(), ""), place);
        }
        if (id != null) {
            writeThreads(List.of(place.part().key(), id), place);
        }
        below.forEach(this::write);
    }

    /** Writes the simple members of an object, and returns the places that get lines of their own. */
    private List<Place> writeLine(Place place) {
        List<Place> children = place.children();
        if (place.isList() || place.isMapPart()) {
            if (children.isEmpty()) {
                page.add(place.path() + (place.isList() ? " []" : " {}"));
            }
            return children;
        }
        JsonObject.Builder line = JsonObject.builder();
        TreeType<?> type = place.type();
        TreeType<?> variant = place.variant();
        if (place.node() != null && (type == null || TYPES.composition(type).union() || variant == null)) {
            line.put(Values.VARIANT, variant == null ? "unknown" : TYPES.values(variant).getSimpleName());
        }
        children.stream().filter(ReadTool::isSimple).forEach(child -> line.put(child.key(), simple(child)));
        page.add(place.path() + " " + line.build().toJson());
        return children.stream().filter(child -> !isSimple(child)).toList();
    }

    private static boolean isSimple(Place place) {
        JsonValue json = place.json();
        return Handle.read(json) != null ? place.text() == null
                : json != null && !(json instanceof JsonObject) && !(json instanceof JsonArray);
    }

    private static JsonValue simple(Place place) {
        return Handle.read(place.json()) != null ? JsonValue.of("(not readable)")
                : Objects.requireNonNull(place.json());
    }

    private boolean isRich(Place place) {
        return call.layout().richTexts().contains(place.field());
    }

    private void write(Place place, SharedString text) {
        TextPrinter lines = new TextPrinter(text, isRich(place) ? Reviewing.by(call.agent(), text).source() : null,
                take(place.document().handle(text)));
        page.heading(place.path()
                + (!lines.isEmpty() ? ":" : text.getText().isBlank() ? ": (empty)" : ": (only suggestions)"));
        if (outline) {
            lines.writeOutline(page, section);
        } else {
            lines.write(page, section);
        }
        page.endText();
    }

    private List<CommentThread> take(Object key) {
        return Objects.requireNonNullElse(threads.remove(key), List.of());
    }

    /** @param place the node of the target; null if the document does not have it */
    private void writeThreads(Object key, @Nullable Place place) {
        for (CommentThread thread : take(key)) {
            String field = Objects.requireNonNull(thread.target()).field();
            String path = place == null ? thread.quote()
                    : place.path() + (field.isEmpty() ? "" : "/" + Place.escape(field));
            String proposal = Objects.requireNonNull(comments).proposal(thread.id())
                    .map(each -> ", proposing " + each.from().toJson() + " -> " + each.to().toJson()).orElse("");
            page.add(Threads.line(thread,
                    (place == null || path.matches("(?s).*[:\"].*") ? Errors.json(path) : path) + proposal));
        }
    }
}
