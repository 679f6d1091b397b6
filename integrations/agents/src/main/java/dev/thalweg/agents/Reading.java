package dev.thalweg.agents;

import static dev.thalweg.agents.Layout.TYPES;
import static java.util.stream.Collectors.joining;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.richtext.RichTextFormat;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.TreeType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The tool that reads. Each object has a line with its path, so that a model never counts rows. */
final class Reading {
    private static final int CONTEXT = 40;

    private final Call call;
    private final Page page;
    private final @Nullable Comments comments;
    /* The open threads that have not been written, by the handle of their text or by their part and node. */
    private final Map<Object, List<CommentThread>> threads = new LinkedHashMap<>();

    private Reading(Call call, Container document, Page page) {
        this.call = call;
        this.page = page;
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
                arguments.optionalInteger("from", 0, Integer.MAX_VALUE, 0));
        try (Draft<Container> draft = call.draft()) {
            return "version " + draft.sequenceNumber() + "\n"
                    + draft.read(document -> new Reading(call, document, page).write(document, path));
        }
    }

    private String write(Container document, String path) {
        if (path.isEmpty() || path.equals("/")) {
            call.layout().parts().forEach(part -> write(Place.of(document, part)));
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
        children.stream().filter(Reading::isSimple).forEach(child -> line.put(child.key(), simple(child)));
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

    private void write(Place place, SharedString text) {
        boolean rich = call.layout().richTexts().contains(place.field());
        page.heading(place.path() + ":");
        (rich ? RichTextFormat.MARKDOWN.export(text.collaborative()) : Texts.plain(text)).lines().forEach(page::add);
        for (Suggestion each : rich ? Suggestions.list(text) : List.<Suggestion>of()) {
            page.add("pending, by " + name(each.author()) + ": " + json(each.deleted()) + " -> " + json(each.inserted())
                    + (each.deleted().isEmpty() && each.from() > 0 ? ", after " + json(before(text, each)) : "")
                    + (each.formats().isEmpty() ? ""
                            : ", formatting " + Errors.quote(each.formats().getFirst().text())));
        }
        writeThreads(place.document().handle(text), place);
        page.endSection();
    }

    /* Without the preceding words, a model cannot tell where an insertion is. */
    private static String before(SharedString text, Suggestion insertion) {
        String words = text.getText(Math.max(0, insertion.from() - CONTEXT), insertion.from());
        return !words.isEmpty() && Character.isLowSurrogate(words.charAt(0)) ? words.substring(1) : words;
    }

    /** @param place the text, or the node of the target; null if the document does not have it */
    private void writeThreads(Object key, @Nullable Place place) {
        for (CommentThread thread : Objects.requireNonNullElse(threads.remove(key), List.<CommentThread>of())) {
            Target target = thread.target();
            String subject = target == null || place == null ? json(thread.quote())
                    : place.path() + (target.field().isEmpty() ? "" : "/" + Place.escape(target.field()));
            String proposal = Objects.requireNonNull(comments).proposal(thread.id())
                    .map(each -> ", proposing " + each.from().toJson() + " -> " + each.to().toJson()).orElse("");
            page.add("thread " + Place.escape(thread.id()) + " on " + subject + (thread.orphaned() ? " (gone)" : "")
                    + proposal + ": " + thread.comments().stream()
                            .map(comment -> name(comment.author()) + ": " + json(comment.body()))
                            .collect(joining(", ")));
        }
    }

    private static String name(Author author) {
        return author.name().replaceAll("\\s", " ");
    }

    private static String json(String text) {
        return JsonValue.of(text).toJson();
    }
}
