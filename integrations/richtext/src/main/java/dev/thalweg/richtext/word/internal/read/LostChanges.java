package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports the tracked changes that no suggestion can express. */
public final class LostChanges {
    private static final int MAX_QUOTE = 80;
    private static final String BY = ", by ";
    /* The properties that suggestions have, and those that accompany them or do not show. */
    private static final Set<String> OF_RUNS = Set.of("rStyle", "b", "bCs", "i", "iCs", "u", "strike", "dstrike",
            "vertAlign", "color", "sz", "szCs", "rFonts", "shd", "highlight", "lang", "noProof");
    private static final Set<String> OF_PARAGRAPHS = Set.of("pStyle", "numPr", "jc", "ind", "bidi");
    private static final Set<String> NO_PROPERTIES = Set.of("rPr", "sectPr", "rPrChange", "pPrChange");
    private static final Set<String> EDITS = Set.of("ins", "del", "moveFrom", "moveTo");

    private final Omissions omissions;
    private final Map<Omission, List<JsonObject>> tags = new HashMap<>();
    private final Set<String> subjects = new HashSet<>();
    /* The characters of the paragraphs with a tracked format, whether that is reported or not. */
    private final BitSet reformatted = new BitSet();
    /* What a report is about, if it only names the mark of a paragraph, or properties that suggestions have. */
    private final Map<Omission, List<Paragraph>> paragraphs = new HashMap<>();

    private record Paragraph(int start, int end) {}

    LostChanges(Omissions omissions) {
        this.omissions = omissions;
    }

    /** Returns whether an omission reports only changes whose tags pass a test. */
    public boolean hasOnly(Omission omission, Predicate<JsonObject> test) {
        return tags.containsKey(omission) && tags.get(omission).stream().allMatch(test);
    }

    /**
     * Returns whether an omission is about changes of another file, apart from a name that these have got.
     *
     * @param positions the one in the text of that file for each character, or a negative number
     */
    public boolean repeats(Omission omission, LostChanges other, Set<String> names, int[] positions) {
        // Whether a format is reported depends on the other changes of its paragraph, and on the saving program.
        boolean known = paragraphs.containsKey(omission) && paragraphs.get(omission).stream()
                .allMatch(each -> Arrays.stream(positions, each.start, each.end + 1)
                        .anyMatch(at -> at >= 0 && other.reformatted.get(at)));
        return hasOnly(omission, tag -> names.contains(Tags.name(tag)) && (known || other.subjects
                .contains(omission.content().substring(0, omission.content().lastIndexOf(BY + Tags.name(tag))))));
    }

    private Omission add(JsonObject tag, String what) {
        Omission omission = new Omission("change", what + BY + Tags.name(tag));
        subjects.add(what);
        omissions.add(omission.kind(), omission.content());
        tags.computeIfAbsent(omission, absent -> new ArrayList<>()).add(tag);
        return omission;
    }

    /** Reports something that is left out, if its attributes say that it was inserted or deleted. */
    void report(JsonObject attributes, String what) {
        JsonObject deletion = Tags.deletion(attributes);
        JsonObject insertion = Tags.insertion(attributes);
        if (deletion != null) {
            add(deletion, "deleted " + what);
        } else if (insertion != null) {
            add(insertion, "inserted " + what);
        }
    }

    /** Reports all changes in something that is left out. */
    void reportAll(Element root, String place) {
        root.visit(element -> {
            if (EDITS.contains(element.name()) || element.name().endsWith("PrChange")) {
                add(Tags.read(element, ""), "in " + place);
            }
        });
    }

    /** Reports the changes among the properties of a table or a section. */
    void reportLayout(Element properties, String place) {
        for (Element change : properties.children()) {
            if (change.name().endsWith("PrChange") || change.is("tblPrExChange") || change.is("cellMerge")) {
                add(Tags.read(change, ""), "the layout of " + place);
            }
        }
    }

    /** @param suggested whether the change of the run's format has given a suggestion */
    void reportRun(Element run, boolean suggested) {
        reportFormat(run.child("rPr"), OF_RUNS, suggested, run.words(), null);
    }

    /**
     * @param suggested whether the change of the paragraph's format has given a suggestion
     * @param text      ends with the words of the paragraph, which begin at {@code from}
     */
    void reportParagraph(Element properties, boolean suggested, FlatText text, int from) {
        reportFormat(properties, OF_PARAGRAPHS, suggested, text.words(from, text.length()),
                new Paragraph(from, text.length()));
    }

    /** Reports the changes of a paragraph's mark, and of the section and the number that belong to it. */
    void reportMark(Element paragraph, JsonObject markTags, FlatText text, int from) {
        Supplier<String> words = () -> text.words(from, text.length());
        Element properties = paragraph.child("pPr");
        reformatted.set(from, text.length() + 1,
                properties.child("pPrChange").or(properties.child("rPr").child("rPrChange")).exists());
        if (properties.child("sectPr").exists()) {
            report(markTags, "a section break");
            reportLayout(properties.child("sectPr"), "a section");
        }
        Element number = properties.child("numPr").child("ins");
        if (number.exists() && !properties.child("pPrChange").exists() && markTags.size() == 0) {
            add(Tags.read(number, ""), "the numbering of " + quote(words.get()));
        }
        // A format of whole paragraphs includes their marks, which needs no report. Nor does the language of a mark.
        Element format = properties.child("rPr").child("rPrChange");
        if (format.exists() && !differences(properties.child("rPr"), format.child("rPr")).equals(List.of("lang"))) {
            String subject = "the paragraph mark of " + quote(words.get());
            subjects.add(subject);
            if (markTags.size() == 0
                    && paragraph.all("r").stream().noneMatch(run -> run.child("rPr").child("rPrChange").exists())) {
                paragraphs.computeIfAbsent(add(Tags.read(format, ""), subject), absent -> new ArrayList<>())
                        .add(new Paragraph(from, text.length()));
            }
        }
    }

    private void reportFormat(Element properties, Set<String> known, boolean suggested, String words,
            @Nullable Paragraph paragraph) {
        Element change = properties.child(properties.name() + "Change");
        if (!change.exists()) {
            return;
        }
        Element old = change.child(properties.name());
        List<String> lost = differences(properties, old).stream().filter(name -> !(suggested && known.contains(name)))
                .toList();
        if (!lost.isEmpty()) {
            Omission omission = add(Tags.read(change, ""),
                    "the format (" + Xml.printable(String.join(", ", lost)) + ") of " + quote(words));
            if (paragraph != null && known.containsAll(lost)) {
                paragraphs.computeIfAbsent(omission, absent -> new ArrayList<>()).add(paragraph);
            }
        }
    }

    private static List<String> differences(Element properties, Element old) {
        return Stream.concat(properties.children().stream(), old.children().stream()).map(Element::name)
                .filter(name -> !NO_PROPERTIES.contains(name)).distinct()
                // LibreOffice names the default style, but not among the earlier properties.
                .filter(name -> !properties.value(name).equals("Normal") || old.child(name).exists())
                .filter(name -> !properties.child(name).says(old.child(name))).toList();
    }

    private static String quote(String words) {
        return "“" + Xml.cut(words.strip(), MAX_QUOTE) + "”";
    }
}
