package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet.Role;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet.Style;
import dev.thalweg.richtext.word.internal.read.Labels.Listed;
import dev.thalweg.richtext.word.internal.read.Numbering.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Makes the start markers for the consecutive paragraphs of a text or a cell, and nests their lists. */
public final class BlockMarkers {
    /** One level of indentation, in twentieths of a point. */
    public static final int INDENT = 720;

    private record OpenList(Listed first, Listed last, JsonObject item) {}

    /** The tables, rows and cells around the paragraphs. */
    final List<JsonObject> outer;
    private final List<OpenList> open = new ArrayList<>();
    private boolean quoted;

    BlockMarkers(List<JsonObject> outer) {
        this.outer = outer;
    }

    BlockMarkers copy() {
        BlockMarkers copy = new BlockMarkers(outer);
        copy.open.addAll(open);
        copy.quoted = quoted;
        return copy;
    }

    void endLists() {
        open.clear();
    }

    /**
     * @param usual the style whose alignment and indentation need no attributes
     * @param item  null outside of a list
     */
    JsonObject next(Element properties, Style style, Style usual, @Nullable Listed item, boolean empty) {
        int indent = indent(properties, indent(style.paragraph(), 0));
        List<JsonObject> path = path(style.role(), item, Math.max(1, indent));
        JsonObject.Builder values = JsonObject.builder().put("level", style.level());
        boolean rightToLeft = properties.child("bidi").or(style.paragraph().child("bidi")).isOn();
        String align = alignment(properties.child("jc").or(style.paragraph().child("jc")), rightToLeft);
        values.putIfPresent("dir", rightToLeft ? "rtl" : null).putIfPresent("textAlign",
                Objects.equals(align, alignment(usual.paragraph().child("jc"), rightToLeft)) ? null : align);
        if (open.isEmpty() && indent > indent(usual.paragraph(), 0)) {
            values.put("indent", indent - indent(usual.paragraph(), 0));
        }
        String type = switch (style.role()) {
            case HEADING -> "heading";
            case CODE -> "codeBlock";
            case RULE -> empty ? "horizontalRule" : "paragraph";
            case NONE, QUOTE, LIST_CONTINUATION, TABLE_HEADING, LINK, NOTE, PLACEHOLDER -> "paragraph";
        };
        return Entries.with(Schema.STANDARD.marker(Schema.BLOCK, type, values.build()), path);
    }

    /** Returns the tag of the change on which the numbers of the last paragraph's lists depend, or null. */
    @Nullable
    JsonObject cause() {
        for (OpenList list : open) {
            if (list.first.declined() != list.first.accepted() && list.first.item().listType().equals("orderedList")) {
                return list.first.cause();
            }
        }
        return null;
    }

    /** Returns the last marker with the numbers that its lists have if all changes are declined. */
    JsonObject declined(JsonObject marker) {
        List<JsonObject> path = new ArrayList<>(Entries.of(marker));
        for (int i = 0, at = path.size() - 2 * open.size(); i < open.size(); i++, at += 2) {
            Listed first = open.get(i).first;
            path.set(at, Entries.first(list(first.item(), first.declined()), Container.first(path.get(at))));
        }
        return Entries.with(marker, path);
    }

    private static int indent(Element properties, int inherited) {
        Element indent = properties.child("ind");
        return Math.round(indent.integer("left", indent.integer("start", inherited * INDENT)) / (float) INDENT);
    }

    private static @Nullable String alignment(Element property, boolean rightToLeft) {
        return switch (property.get("val")) {
            case "center" -> "center";
            case "right", "end" -> rightToLeft ? "left" : "right";
            case "both", "distribute" -> "justify";
            default -> null;
        };
    }

    private List<JsonObject> path(Role role, @Nullable Listed item, int indent) {
        if (quoted != (role == Role.QUOTE)) {
            quoted = !quoted;
            open.clear();
        }
        boolean restarts = item != null && begin(item);
        if (item == null) {
            open.removeIf(list -> role != Role.LIST_CONTINUATION || list.last.item().level() >= indent);
        }
        List<JsonObject> path = new ArrayList<>(outer);
        if (quoted) {
            path.add(Entries.entry("blockquote", JsonObject.EMPTY));
        }
        for (int i = 0; i < open.size(); i++) {
            boolean begins = item != null && i == open.size() - 1;
            path.add(Entries.first(list(open.get(i).first.item(), open.get(i).first.accepted()), begins && restarts));
            path.add(Entries.first(open.get(i).item, begins));
        }
        InputLimits.checkDepth(path.size());
        return path;
    }

    /* Returns whether the item begins a list directly after another one of its type. */
    private boolean begin(Listed listed) {
        Item item = listed.item();
        OpenList previous = null;
        while (!open.isEmpty() && open.getLast().last.item().level() >= item.level()) {
            previous = open.removeLast();
        }
        String type = item.listType();
        Listed first = listed;
        boolean restarts = false;
        if (previous != null && type.equals("orderedList") && previous.last.item().listType().equals(type)) {
            Item last = previous.last.item();
            // If the previous item leaves the list again, this one must know its number.
            restarts = last.number() + 1 != item.number() || !last.format().equals(item.format())
                    || (previous.last.joined() && listed.declined() != listed.accepted() && !listed.joined());
            first = restarts ? listed : previous.first;
        }
        open.add(new OpenList(first, listed, Entries.entry(Container.itemOf(type),
                JsonObject.of("checked", JsonValue.of(item.label().equals(Numbering.CHECKED))))));
        return restarts;
    }

    private static JsonObject list(Item item, int start) {
        return Entries.entry(item.listType(), JsonObject.builder().put("start", start)
                .putIfPresent("type", Numbering.TYPES.get(item.format())).build());
    }
}
