package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A field that shows the number of a clause or a note. All of it is one embed. */
public final class ReferenceField {
    /** Marks an embed whose result has a tracked update, until {@link LiveContent#finish}. */
    static final String UPDATED = "$.updated";

    private static final int MAX_LABEL = 200;
    private static final Set<String> SWITCHES = Set.of("\\r", "\\n", "\\w", "\\t", "\\h", "\\f", "\\*", "mergeformat",
            "charformat", "\\*mergeformat", "\\*charformat");

    /** The one that begins the field. */
    final Element element;
    private final JsonObject embed;
    private final JsonObject begin;
    private final StringBuilder result = new StringBuilder();
    /* The attributes of the first part of the result, and of the first that is not deleted. */
    private @Nullable JsonObject first;
    private @Nullable JsonObject kept;
    private boolean inserted = true;

    private ReferenceField(JsonObject embed, Element element, JsonObject begin) {
        this.element = element;
        this.embed = embed;
        this.begin = begin;
    }

    /**
     * Returns null for other fields.
     *
     * @param words those of the instruction
     * @param begin the attributes of the run that begins the field
     */
    static @Nullable ReferenceField of(List<String> words, Element element, JsonObject begin) {
        List<String> switches = words.stream().skip(2).map(word -> word.toLowerCase(Locale.ROOT)).toList();
        if (words.size() < 2 || !SWITCHES.containsAll(switches)) {
            return null;
        }
        String form = words.getFirst().equalsIgnoreCase("NOTEREF") ? "note"
                : !words.getFirst().equalsIgnoreCase("REF") ? null : switches.contains("\\n") ? "own"
                        : switches.contains("\\r") ? "relative" : switches.contains("\\w") ? "full" : null;
        return form == null ? null
                : new ReferenceField(Schema.STANDARD.marker(Schema.EMBED, ComputedLabels.REFERENCE,
                        JsonObject.builder().put("target", Xml.printable(words.get(1)))
                                .putIfPresent("form", form.equals("full") ? null : form)
                                .putIfPresent("numeric", switches.contains("\\t") ? Attributes.TRUE : null).build()),
                        element, begin);
    }

    /** Returns the instruction for the attributes of a reference. */
    public static String instruction(String form, boolean numeric, String bookmark) {
        return form.equals("note") ? " NOTEREF " + bookmark + " \\h "
                : " REF " + bookmark + (form.equals("own") ? " \\n" : form.equals("relative") ? " \\r" : " \\w")
                        + (numeric ? " \\t" : "") + " \\h ";
    }

    void add(String text, JsonObject attributes) {
        first = first == null ? attributes : first;
        inserted &= Tags.insertion(attributes) != null;
        if (Tags.deletion(attributes) == null) {
            kept = kept == null ? attributes : kept;
            result.append(Xml.cut(text, Math.max(1, MAX_LABEL - result.length())));
        }
    }

    boolean isEmpty() {
        return first == null;
    }

    /** Returns the attributes of the embed. A tracked update of the result is no change, since labels are computed. */
    JsonObject attributes() {
        JsonObject shown = kept != null ? kept : first != null ? first : begin;
        JsonObject marks = inserted ? shown : Attributes.without(shown, SuggestionKeys.INSERTION);
        marks = !inserted && Tags.insertion(shown) != null ? marks.with(UPDATED, Attributes.TRUE) : marks;
        return Attributes.changed(Attributes.changed(marks, Attributes.filter(begin, Tags::isInsertionOrDeletion)),
                embed.with(ComputedLabels.LABEL, JsonValue.of(result.toString())));
    }
}
