package dev.thalweg.richtext.word.internal.write;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Parts;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Links;
import dev.thalweg.richtext.word.internal.ooxml.Marks;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.PackageWriter;
import dev.thalweg.richtext.word.internal.ooxml.Template;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.read.BodyReader;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the content of paragraphs, with its suggestions as tracked changes and the ranges of its threads. */
final class RunWriter {
    private final FlatText text;
    private final Template template;
    private final PackageWriter out;
    private final PictureWriter pictures;
    private final Omissions omissions;
    private final boolean withSources;
    private final Map<String, String> links = new HashMap<>();
    final CommentWriter comments;
    final ReferenceWriter references;
    /* Comments and tracked changes share their numbers. */
    private int annotations;

    RunWriter(Snapshot snapshot, Template template, PackageWriter out, PictureWriter pictures, Omissions omissions,
            boolean withSources) {
        text = snapshot.shown;
        this.template = template;
        this.out = out;
        this.pictures = pictures;
        this.omissions = omissions;
        this.withSources = withSources;
        comments = new CommentWriter(snapshot.threads, template);
        annotations = comments.count();
        references = new ReferenceWriter(text, () -> annotations++);
    }

    /** Returns a tracked change around some content, or only the content without a tag. */
    String tracked(String element, @Nullable JsonObject tag, String content) {
        return tag == null ? content : Tags.write(element, annotations++, tag, content);
    }

    /** Returns a paragraph or a run that stands for the characters from one position to another. */
    String located(String element, String content, int first, int last) {
        return withSources ? Xml.element(element, content, BodyReader.SOURCE, first, BodyReader.LAST_SOURCE, last)
                : Xml.element(element, content);
    }

    /** @param room the available width, in twentieths of a point */
    String content(Block block, int room) {
        if (block.isAtom()) {
            return block.type.equals("horizontalRule") ? ""
                    : object(block.type, block.attributes(), JsonObject.EMPTY, block.markerAt, room);
        }
        StringBuilder xml = new StringBuilder();
        for (Run run : block.runs) {
            JsonObject marks = block.isCode() ? JsonObject.EMPTY : block.schema.marks(run.attributes());
            int end = run.at() + run.text().length();
            for (int from = run.at(); from < end;) {
                xml.append(comments.take(from, true));
                int to = Math.min(end, comments.next());
                if (!block.shows(run)) {
                    omissions.add("element",
                            (run.embed() + " " + Attributes.string(run.attributes(), Schema.TEXT, "")).strip());
                } else if (ComputedLabels.isLabelled(run.embed())) {
                    xml.append(labelled(block.shown(run), marks));
                } else if (run.isMarker()) {
                    xml.append(object(run.embed(), block.shown(run).embedAttributes(), marks, from, room));
                } else {
                    xml.append(run(words(text.substring(from, to), from), marks, from, to));
                }
                xml.append(comments.take(to, false));
                from = to;
            }
        }
        return xml.toString();
    }

    private String words(String words, int at) {
        return Xml.text(Tags.deletion(text.attributes(at)) == null ? "w:t" : "w:delText", words);
    }

    private String labelled(Run embed, JsonObject marks) {
        int at = embed.at();
        JsonObject shown = embed.embed().equals(ComputedLabels.NOTE) ? marks.with("superscript", Attributes.TRUE)
                : marks;
        String note = references.note(at);
        if (note != null) {
            return references.marked(Attributes.string(embed.attributes(), ComputedLabels.ID, ""),
                    run(note, shown, at, at + 1));
        }
        String label = Attributes.string(embed.attributes(), ComputedLabels.LABEL, "");
        String instruction = references.instruction(embed.attributes());
        if (label.equals(ComputedLabels.DANGLING)) {
            omissions.add("reference", text.words(text.lineStart(at), text.lineEnd(at)));
        }
        if (instruction == null) {
            return run(words(label, at), shown, at, at + 1);
        }
        // A link must enclose the whole field.
        JsonObject unlinked = Attributes.without(shown, "link");
        String field = Stream.of(fieldCharacter("begin"),
                Xml.text(Tags.deletion(text.attributes(at)) == null ? "w:instrText" : "w:delInstrText", instruction),
                fieldCharacter("separate"), words(label, at), fieldCharacter("end"))
                .map(part -> run(part, unlinked, at, at + 1)).collect(Collectors.joining());
        return shown.has("link") ? link(field, Attributes.object(shown, "link")) : field;
    }

    private static String fieldCharacter(String type) {
        return Xml.empty("w:fldChar", "w:fldCharType", type);
    }

    private String object(String type, JsonObject values, JsonObject marks, int at, int room) {
        String source = Attributes.string(values, "src", "");
        if (type.equals("image") && PictureWriter.isIncluded(source)) {
            String link = marks.has("link") ? linkId(Attributes.object(marks, "link")) : "";
            return run(pictures.drawing(values, link, room), JsonObject.EMPTY, at, at + 1);
        }
        String label = Block.label(type, values);
        if (type.equals("image")) {
            omissions.add("image", source);
        } else if (!type.equals("mention")) {
            omissions.add("element", type + " " + label);
        }
        JsonObject linked = source.startsWith("http") ? marks.with("link", JsonObject.of("href", JsonValue.of(source)))
                : marks;
        return run(words(label.isBlank() ? source : label, at), linked, at, at + 1);
    }

    private String run(String content, JsonObject marks, int from, int to) {
        JsonObject stored = text.attributes(from);
        String properties = Marks.write(marks, template);
        JsonObject format = text.startsBlock(from) ? null : Tags.first(stored, SuggestionKeys.FORMAT);
        if (format != null) {
            JsonObject before = Schema.STANDARD.marks(Parts.combine(SuggestionKeys.baseAttributes(stored)));
            properties += tracked("w:rPrChange", format, Xml.element("w:rPr", Marks.write(before, template)));
        }
        Attributes.names(stored).stream().filter(key -> key.startsWith(SuggestionKeys.DELETION)).skip(1)
                .forEach(key -> omissions.add("deletion", text.words(from, to)));
        String xml = tracked("w:ins", Tags.insertion(stored), tracked("w:del", Tags.deletion(stored),
                located("w:r", Xml.optional("w:rPr", properties) + content, from, to - 1)));
        return marks.has("link") ? link(xml, Attributes.object(marks, "link")) : xml;
    }

    /* Returns the id of its relationship, or the empty string if it leads nowhere outside of a page. */
    private String linkId(JsonObject link) {
        String href = Attributes.string(link, "href", "");
        if (href.isBlank() || href.startsWith("#")) {
            omissions.add("link", href);
            return "";
        }
        return links.computeIfAbsent(href, key -> out.relate(PackageWriter.MAIN, "hyperlink", Links.encoded(href)));
    }

    private String link(String run, JsonObject link) {
        String id = linkId(link);
        if (id.isEmpty()) {
            return run;
        }
        String title = Xml.printable(Attributes.string(link, "title", ""));
        return title.isEmpty() ? Xml.element("w:hyperlink", run, "r:id", id)
                : Xml.element("w:hyperlink", run, "r:id", id, "w:tooltip", title);
    }
}
