package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Marks;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.ooxml.Template;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.read.BodyReader;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.redline.CleanCopy;
import dev.thalweg.richtext.word.internal.store.NewText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Imports files with their originals, and checks their redlines. */
abstract class RedlineFixture extends WordFixture {
    static final WordFiles<Page> ORIGINALS = WORD.withOriginals();
    private static final Set<String> OURS = Set.of(ADA.name(), RandomEdits.SUGGESTER.name());
    static final String SECTION = "<w:sectPr><w:pgSz w:w='12240' w:h='15840'/></w:sectPr>";
    static final String NOTE = "<w:r><w:footnoteReference w:id='1'/></w:r>";
    static final String THEIR_REPLACEMENT = line(run("Pay in ")
            + tracked("del", "Bo", "<w:r><w:delText>thirty days</w:delText></w:r>")
            + tracked("ins", "Bo", run("forty days")) + run(" at most."));

    byte[] original = new byte[0];
    /** Those of the last redline. */
    List<String> omissions = List.of();

    void open(byte[] file) {
        id += "+";
        original = file;
        ORIGINALS.create(client, id, file).join();
    }

    byte[] redline() {
        WordFiles.Export redline = ORIGINALS.redline(client, id, ADA).join();
        omissions = describe(redline.omissions());
        TrackedFiles.check(redline.bytes(), original);
        return redline.bytes();
    }

    /** Receives a file, and applies its decisions. */
    WordFiles.Response answerWith(byte[] file) {
        original = file;
        WordFiles.Response response = ORIGINALS.receive(client, id, file, SENDER).join();
        edit(page -> {
            Suggestions.accept(page.text(), response.accepted());
            Suggestions.decline(page.text(), response.declined());
        });
        return response;
    }

    /** Returns the omissions other than decisions. */
    static List<String> warnings(WordFiles.Response response) {
        return describe(response.review().omissions()).stream().filter(each -> !each.startsWith("decision")).toList();
    }

    /** Suggests other words in the place of stored ones, as an editor does. */
    void typeOver(int at, int length, String words, JsonObject tag) {
        change(at, new TextEdit.Retain(length, Tags.withDeletion(JsonObject.EMPTY, tag)),
                new TextEdit.Insert(words, Tags.without(stored().attributes(at)).with(SuggestionKeys.INSERTION, tag)));
    }

    static String line(String content) {
        return paragraph("", content.startsWith("<") ? content : run(content));
    }

    static String field(String instruction, String result) {
        return "<w:r><w:fldChar w:fldCharType='begin'/></w:r><w:r><w:instrText>" + instruction
                + "</w:instrText></w:r><w:r><w:fldChar w:fldCharType='separate'/></w:r>" + run(result)
                + "<w:r><w:fldChar w:fldCharType='end'/></w:r>";
    }

    static String bookmarked(String words) {
        return "<w:bookmarkStart w:id='1' w:name='_Ref1'/>" + run(words) + "<w:bookmarkEnd w:id='1'/>";
    }

    static String table(String... rows) {
        return "<w:tbl><w:tblPr><w:tblStyle w:val='Prices'/></w:tblPr><w:tr>" + String.join("</w:tr><w:tr>", rows)
                + "</w:tr></w:tbl>";
    }

    static byte[] withNote(byte[] contract, String words) {
        Map<String, String> parts = TestFiles.parts(contract);
        parts.put("footnotes.xml", Xml.root("w:footnotes",
                "<w:footnote w:id='1'>" + line("<w:r><w:footnoteRef/></w:r>" + run(" " + words)) + "</w:footnote>"));
        return TestFiles.edited(TestFiles.zip(parts), "<Relationship Id=\"styles", "<Relationship Id='notes' Type='"
                + Xml.RELATIONSHIPS + "/footnotes' Target='../footnotes.xml'/>$0");
    }

    FlatText stored() {
        return FlatText.of(read(page -> page.text().collaborative().contents()));
    }

    int find(String words) {
        FlatText text = stored();
        int at = text.substring(0, text.length()).indexOf(words);
        assertThat(at).as(words).isNotNegative();
        return at;
    }

    void change(int at, TextEdit... edits) {
        List<TextEdit> all = new ArrayList<>(List.of(edits));
        all.addAll(0, at == 0 ? List.of() : List.of(new TextEdit.Retain(at, JsonObject.EMPTY)));
        edit(page -> page.text().collaborative().apply(all));
    }

    static TextEdit plain(String words) {
        return new TextEdit.Insert(words, JsonObject.EMPTY);
    }

    static TextEdit embed(String type, String name, JsonValue value) {
        return new TextEdit.Insert(Schema.MARKER,
                Schema.STANDARD.marker(Schema.EMBED, type, JsonObject.of(name, value)));
    }

    void replace(String words, String others) {
        change(find(words), new TextEdit.Delete(words.length()), plain(others));
    }

    /* Also checks both decisions. */
    String checked() {
        byte[] redline = redline();
        checkRejected(redline);
        checkAccepted(redline);
        return TrackedFiles.shown(redline, "main");
    }

    String shown(String part) {
        return TrackedFiles.shown(redline(), part);
    }

    String xml(String part) {
        return Objects.requireNonNull(TestFiles.parts(redline()).get(part));
    }

    /** Returns the parts of a redline that differ from the original's. */
    Map<String, String> changedParts(byte[] redline) {
        Map<String, String> changed = new TreeMap<>(TestFiles.parts(redline));
        assertThat(changed.keySet()).containsAll(TestFiles.parts(original).keySet());
        TestFiles.parts(original).forEach(changed::remove);
        return changed;
    }

    void checkRejected(byte[] redline) {
        assertSame("rejected", TrackedFiles.content(TrackedFiles.decided(redline, false, OURS::contains)),
                TrackedFiles.content(original));
    }

    void checkAccepted(byte[] redline) {
        assertThat(omissions).noneMatch(each -> each.startsWith("difference"));
        List<String> expected = outline(read(page -> Suggestions.accepted(page.text()).contents()));
        assertSame("accepted", outlineOf(TrackedFiles.decided(redline, true, author -> true)), expected);
        assertSame("clean copy", outlineOf(CleanCopy.of(redline)), expected);
    }

    private static List<String> outlineOf(byte[] bytes) {
        FileContent file = BodyReader
                .read(new FileContent(new PackageReader(bytes), styles -> FileContent.Purpose.IMPORT, true));
        return outline(NewText.withBlockImages(file.text).contents(Tags::without));
    }

    private void assertSame(String what, List<String> actual, List<String> expected) {
        int same = 0;
        while (same < Math.min(actual.size(), expected.size()) && agrees(actual.get(same), expected.get(same))) {
            same++;
        }
        assertThat(actual.stream().skip(same).limit(2)).as("%s: paragraph %d of %s", what, same, id)
                .containsExactlyElementsOf(expected.stream().skip(same).limit(2).toList());
    }

    /* A reference whose target is deleted stays as it was, or has become text. */
    private static boolean agrees(String actual, String expected) {
        return actual.equals(expected)
                || actual.matches(Pattern.quote(expected).replace("‹[?]›", "\\E(?:‹[^›]*›|\\[\\?])\\Q"));
    }

    /** Returns a line for each block, with its number, its format, its marks and its notes. */
    static List<String> outline(List<TextEdit> contents) {
        ComputedLabels labels = ComputedLabels.of(contents);
        List<Block> blocks = BlockReader.read(Schema.STANDARD, contents);
        Map<String, String> notes = new HashMap<>();
        List<String> lines = new ArrayList<>();
        blocks.stream().filter(Block::isInNote).forEach(block -> notes.merge(ComputedLabels.noteOf(block.marker),
                words(block, labels, Map.of()).replaceAll("^(\\{[^}]*})? +", "$1")
                        .replaceAll("^\\{[^}]*}(?=\\{|$)|^\\{}", "") + "¶",
                String::concat));
        for (Block block : blocks.stream().filter(each -> !each.isInNote()).toList()) {
            String path = block.path.stream().filter(each -> each.kind != Container.Kind.ITEM)
                    .map(each -> each.type() + (each.kind == Container.Kind.CELL ? each.column : ""))
                    .collect(Collectors.joining("/"));
            lines.add(path + " " + Attributes.string(block.attributes(), "textAlign", "") + " "
                    + labels.at(block.markerAt) + " " + words(block, labels, notes));
        }
        return lines;
    }

    private static String words(Block block, ComputedLabels labels, Map<String, String> notes) {
        StringBuilder line = new StringBuilder(block.isAtom() ? "[" + block.type + "]" : "");
        String previous = "";
        for (Run run : block.shownRuns()) {
            // A new link gets the style of links, which then stands for these marks.
            JsonObject marks = Attributes.filter(run.marks(),
                    name -> !run.marks().has("link") || !name.matches("underline|textStyle"));
            String format = Marks.write(marks, Template.STANDARD).replaceAll("w:|<|/>", "")
                    + Attributes.string(Attributes.object(marks, "link"), "href", "");
            if (run.embed().equals(ComputedLabels.NOTE)) {
                line.append('[').append(labels.at(run.at())).append(' ')
                        .append(notes.get(Attributes.string(run.attributes(), ComputedLabels.ID))).append(']');
            } else if (run.embed().equals("image")) {
                line.append("[image]");
            } else {
                line.append(format.equals(previous) ? "" : "{" + format + "}")
                        .append(run.isMarker() ? "‹" + labels.at(run.at()) + "›" : run.text());
                previous = format;
            }
        }
        return line.toString();
    }
}
