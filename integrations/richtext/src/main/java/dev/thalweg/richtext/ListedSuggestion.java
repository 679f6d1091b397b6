package dev.thalweg.richtext;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.PendingSuggestions.Tagged;
import dev.thalweg.richtext.Suggestion.FormatChange;
import dev.thalweg.richtext.Suggestion.Node;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Parts;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Collects what the list says about one suggestion, by the rules of docs/specifications/suggestions.md. */
final class ListedSuggestion {
    private static final int MAX_BLOCK_TEXT = 100;
    private static final Pattern AROUND_MARKERS = Pattern.compile("(?<=\uFFFC)|(?=\uFFFC)");

    /** The index of a change that the characters at a position can continue. */
    private record Open(int index, int end) {}

    /** What is inserted, or deleted, with a line feed between words in different blocks. */
    private final class Content {
        final List<Node> nodes = new ArrayList<>();
        /* The end of the last words, or -1 if a line feed has followed them. */
        private int end = -1;

        void add(TextEdit.Insert piece, int start) {
            String words = plain(piece.text());
            boolean apart = end >= 0 && end < start && characters.substring(end, start).contains("\n");
            if (apart && !words.startsWith("\n")) {
                addNodes(nodes, new TextEdit.Insert("\n", JsonObject.EMPTY));
                end = -1;
            }
            addNodes(nodes, piece);
            if (!words.isEmpty()) {
                end = words.endsWith("\n") ? -1 : start + piece.text().length();
            }
        }
    }

    private final String characters;
    private final Tagged first;
    private final int from;
    private int to;
    private final Content inserted = new Content();
    private final Content deleted = new Content();
    private final List<FormatChange> formats = new ArrayList<>();
    private final Map<String, Open> open = new HashMap<>();
    private final Set<String> formatted = new TreeSet<>();

    private ListedSuggestion(String characters, Tagged first, int from) {
        this.characters = characters;
        this.first = first;
        this.from = from;
    }

    static List<Suggestion> list(List<TextEdit> contents) {
        String characters = contents.stream().map(edit -> ((TextEdit.Insert) edit).text())
                .collect(Collectors.joining());
        Map<String, ListedSuggestion> byId = new LinkedHashMap<>();
        int position = 0;
        for (TextEdit edit : contents) {
            TextEdit.Insert piece = (TextEdit.Insert) edit;
            int start = position;
            position += piece.text().length();
            PendingSuggestions.of(piece.attributes()).stream()
                    .collect(Collectors.groupingBy(Tagged::id, LinkedHashMap::new, Collectors.toList()))
                    .forEach((id, tags) -> byId
                            .computeIfAbsent(id, absent -> new ListedSuggestion(characters, tags.getFirst(), start))
                            .add(tags, piece, start));
        }
        return byId.values().stream().map(ListedSuggestion::build).toList();
    }

    private void add(List<Tagged> tags, TextEdit.Insert piece, int start) {
        to = start + piece.text().length();
        JsonObject declined = JsonObject.EMPTY;
        for (Tagged tagged : tags) {
            if (tagged.inserts() || tagged.deletes()) {
                (tagged.inserts() ? inserted : deleted).add(piece, start);
            } else {
                declined = declined.with(tagged.attribute(), SuggestionKeys.before(tagged.tag()));
                if (!Parts.isPartName(tagged.attribute())) {
                    formatted.add(tagged.attribute());
                }
            }
        }
        if (declined.size() > 0) {
            JsonObject now = Attributes.filter(piece.attributes(), key -> !SuggestionKeys.isReserved(key));
            addFormats(Parts.combine(Attributes.changed(now, declined)), Parts.combine(now), piece.text(), start);
        }
    }

    private static void addNodes(List<Node> nodes, TextEdit.Insert piece) {
        JsonObject shown = Parts.combine(SuggestionKeys.baseAttributes(piece.attributes()));
        JsonObject marks = Attributes.filter(shown, key -> !key.startsWith("$"));
        JsonValue type = shown.get(Schema.BLOCK) instanceof JsonString block ? block : shown.get("$embed");
        for (String part : AROUND_MARKERS.splitAsStream(piece.text()).toList()) {
            if (!part.equals(Schema.MARKER)) {
                boolean continues = !nodes.isEmpty() && !nodes.getLast().text().isEmpty()
                        && nodes.getLast().marks().equals(marks);
                nodes.add(new Node("text", (continues ? nodes.removeLast().text() : "") + plain(part), JsonObject.EMPTY,
                        marks, List.of()));
            } else if (type instanceof JsonString name) {
                JsonObject.Builder attributes = JsonObject.builder();
                Attributes.names(shown).stream().filter(key -> key.startsWith("$."))
                        .forEach(key -> attributes.put(key.substring(2), value(shown, key)));
                nodes.add(new Node(name.value(), "", attributes.build(), marks, containers(shown)));
            }
        }
    }

    private static List<String> containers(JsonObject marker) {
        List<String> types = new ArrayList<>();
        for (JsonValue entry : marker.get(Schema.IN) instanceof JsonArray in ? in.values() : List.<JsonValue>of()) {
            if (entry instanceof JsonObject container && container.get("type") instanceof JsonString type) {
                types.add(type.value());
            }
        }
        return types;
    }

    private void addFormats(JsonObject old, JsonObject now, String text, int start) {
        boolean block = text.endsWith(Schema.MARKER) && now.get(Schema.BLOCK) instanceof JsonString;
        Set<String> keys = new TreeSet<>(Attributes.names(old));
        keys.addAll(Attributes.names(now));
        for (String key : keys) {
            JsonValue before = value(old, key);
            JsonValue after = value(now, key);
            if (before.equals(after)) {
                continue;
            }
            Open last = open.get(key);
            int index = formats.size();
            if (!block && last != null && last.end() == start && formats.get(last.index()).before().equals(before)
                    && formats.get(last.index()).after().equals(after)) {
                index = last.index();
                formats.set(index, new FormatChange(key, before, after, formats.get(index).text() + plain(text)));
            } else {
                formats.add(new FormatChange(key, before, after, plain(block ? blockText() : text)));
            }
            open.put(key, new Open(index, block ? -1 : to));
        }
    }

    private String blockText() {
        String text = characters.substring(to, Math.min(characters.length(), to + MAX_BLOCK_TEXT)).split("\n", -1)[0];
        return !text.isEmpty() && Character.isHighSurrogate(text.charAt(text.length() - 1))
                ? text.substring(0, text.length() - 1) : text;
    }

    private static JsonValue value(JsonObject attributes, String key) {
        return Objects.requireNonNullElse(attributes.get(key), JsonNull.NULL);
    }

    private static String plain(String text) {
        return text.replace(Schema.MARKER, "").replace(Schema.LINE_BREAK, "\n");
    }

    private Suggestion build() {
        return new Suggestion(first.id(), new Author(first.stamp().id(), first.stamp().name()), first.time(), from, to,
                inserted.nodes, deleted.nodes, formats, List.copyOf(formatted));
    }
}
