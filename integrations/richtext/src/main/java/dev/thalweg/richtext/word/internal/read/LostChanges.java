package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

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

    LostChanges(Omissions omissions) {
        this.omissions = omissions;
    }

    /** Returns whether an omission reports only changes whose tags pass a test. */
    public boolean hasOnly(Omission omission, Predicate<JsonObject> test) {
        return tags.containsKey(omission) && tags.get(omission).stream().allMatch(test);
    }

    /** Returns whether an omission is one of another file, apart from a name that the changes of that file have got. */
    public boolean repeats(Omission omission, LostChanges other, Set<String> names) {
        return hasOnly(omission, tag -> names.contains(Tags.name(tag)) && other.subjects
                .contains(omission.content().substring(0, omission.content().lastIndexOf(BY + Tags.name(tag)))));
    }

    private void add(JsonObject tag, String what) {
        Omission omission = new Omission("change", what + BY + Tags.name(tag));
        subjects.add(what);
        omissions.add(omission.kind(), omission.content());
        tags.computeIfAbsent(omission, absent -> new ArrayList<>()).add(tag);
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
        reportFormat(run.child("rPr"), OF_RUNS, suggested, run.words());
    }

    /** @param suggested whether the change of the paragraph's format has given a suggestion */
    void reportParagraph(Element properties, boolean suggested, String words) {
        reportFormat(properties, OF_PARAGRAPHS, suggested, words);
    }

    /** Reports the changes of a paragraph's mark, and of the section and the number that belong to it. */
    void reportMark(Element paragraph, JsonObject markTags, Supplier<String> words) {
        Element properties = paragraph.child("pPr");
        if (properties.child("sectPr").exists()) {
            report(markTags, "a section break");
            reportLayout(properties.child("sectPr"), "a section");
        }
        Element number = properties.child("numPr").child("ins");
        if (number.exists() && !properties.child("pPrChange").exists() && markTags.size() == 0) {
            add(Tags.read(number, ""), "the numbering of " + quote(words.get()));
        }
        // A format of whole paragraphs includes their marks, which needs no report.
        Element format = properties.child("rPr").child("rPrChange");
        if (format.exists() && markTags.size() == 0
                && paragraph.all("r").stream().noneMatch(run -> run.child("rPr").child("rPrChange").exists())) {
            add(Tags.read(format, ""), "the paragraph mark of " + quote(words.get()));
        }
    }

    private void reportFormat(Element properties, Set<String> known, boolean suggested, String words) {
        Element change = properties.child(properties.name() + "Change");
        if (!change.exists()) {
            return;
        }
        Element old = change.child(properties.name());
        List<String> lost = Stream.concat(properties.children().stream(), old.children().stream()).map(Element::name)
                .filter(name -> !NO_PROPERTIES.contains(name) && !(suggested && known.contains(name))).distinct()
                // LibreOffice names the default style, but not among the earlier properties.
                .filter(name -> !properties.value(name).equals("Normal") || old.child(name).exists())
                .filter(name -> !properties.child(name).says(old.child(name))).toList();
        if (!lost.isEmpty()) {
            add(Tags.read(change, ""),
                    "the format (" + Xml.printable(String.join(", ", lost)) + ") of " + quote(words));
        }
    }

    private static String quote(String words) {
        return "“" + Xml.cut(words.strip(), MAX_QUOTE) + "”";
    }
}
