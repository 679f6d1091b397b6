package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.Limit;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The fields that are open at a place. Each has an instruction and then a shown result, and can span paragraphs. */
final class Fields {
    private static final Pattern ARGUMENT = Pattern.compile("\"([^\"]*+)\"|\\S++");
    private static final Pattern PAGE_NUMBER = Pattern.compile("\\s*+(?:PAGE|NUMPAGES|SECTIONPAGES)\\b");

    private static final class Field {
        final StringBuilder instruction = new StringBuilder();
        boolean inResult;
        @Nullable
        JsonValue link;
        Element element = Element.NONE;
        JsonObject begin = JsonObject.EMPTY;
    }

    private final Omissions omissions;
    private final List<Field> open = new ArrayList<>();
    private final boolean live;
    /* The reference whose result is being read, and the number of fields around it. */
    private @Nullable ReferenceField reference;
    private int referenceDepth;

    /** @param live whether references become embeds */
    Fields(Omissions omissions, boolean live) {
        this.omissions = omissions;
        this.live = live;
    }

    /** @param attributes those of the run that begins it */
    void begin(Element element, JsonObject attributes) {
        Field field = new Field();
        field.element = element;
        field.begin = attributes;
        field.link = link();
        open.add(field);
        InputLimits.checkElementDepth(open.size());
    }

    /** Adds text to the innermost unfinished instruction, and returns whether there is one. */
    boolean addToInstruction(String text) {
        for (Field field : open.reversed()) {
            if (!field.inResult) {
                Limit.OMISSIONS.check(field.instruction.append(text).length());
                return true;
            }
        }
        return false;
    }

    void beginResult() {
        if (open.isEmpty() || open.getLast().inResult) {
            return;
        }
        Field field = open.getLast();
        field.inResult = true;
        List<String> words = ARGUMENT.matcher(field.instruction).results().limit(16)
                .map(found -> found.group(found.group(1) == null ? 0 : 1)).toList();
        if (live && reference == null && open.stream().allMatch(each -> each.inResult)) {
            reference = ReferenceField.of(words, field.element, field.begin);
            referenceDepth = open.size() - 1;
            if (reference != null) {
                return;
            }
        }
        if (words.size() < 2 || !words.getFirst().equalsIgnoreCase("HYPERLINK")) {
            omissions.addUnlessBlank("field", field.instruction.toString().strip());
            return;
        }
        Map<String, String> arguments = new HashMap<>();
        for (int i = 1; i < words.size(); i++) {
            if (!words.get(i).matches("\\\\\\w")) {
                arguments.putIfAbsent(words.get(i - 1).matches("\\\\[lot]") ? words.get(i - 1) : "", words.get(i));
            }
        }
        field.link = linkTo(arguments.getOrDefault("", ""), arguments.getOrDefault("\\l", ""),
                arguments.getOrDefault("\\o", ""));
    }

    /** Adds text to the result of a reference, and returns whether there is one. */
    boolean addToReference(String text, JsonObject attributes) {
        if (reference != null) {
            reference.add(text, attributes);
        }
        return reference != null;
    }

    /** Ends the innermost field, and returns it if it is a reference. */
    @Nullable
    ReferenceField end() {
        beginResult();
        if (!open.isEmpty()) {
            open.removeLast();
        }
        return open.size() == referenceDepth ? takeReference() : null;
    }

    /** Returns the open reference, if there is one. The rest of its result is ordinary text. */
    @Nullable
    ReferenceField takeReference() {
        ReferenceField taken = reference;
        reference = null;
        return taken;
    }

    void endAll() {
        while (!open.isEmpty()) {
            omissions.addUnlessBlank("field", open.removeLast().instruction.toString().strip());
        }
    }

    /** Returns the mark for the link that the open fields make. */
    @Nullable
    JsonValue link() {
        return open.isEmpty() ? null : open.getLast().link;
    }

    /** Returns the mark for a link. One that is unsafe or leads to a bookmark of the file is reported instead. */
    @Nullable
    JsonValue linkTo(String url, String anchor, String title) {
        String href = anchor.isEmpty() ? url : url + "#" + anchor;
        JsonValue link = url.isEmpty() || url.startsWith("#") || url.startsWith("\\") ? null
                : Schema.STANDARD.mark("link", JsonObject.builder().put("href", href)
                        .putIfPresent("title", title.isEmpty() ? null : title).build());
        if (link == null) {
            omissions.addUnlessBlank("link", href);
        }
        return link;
    }

    /** Returns the words of a header or a footer, which are then the same whenever the file is saved. */
    static String withoutPageNumbers(Element part) {
        List<Element> elements = new ArrayList<>();
        part.visit(elements::add);
        StringBuilder words = new StringBuilder();
        boolean number = false;
        for (Element element : elements) {
            words.append(
                    number && element.is("t") && element.text().matches("[\\divxlcIVXLC]++") ? "" : element.ownWords());
            number = PAGE_NUMBER.matcher(element.is("instrText") ? element.text() : element.get("instr")).lookingAt()
                    || (number && !element.is("t") && !element.get("fldCharType").equals("end"));
        }
        return words.toString().strip();
    }
}
