package dev.thalweg.richtext;

import static dev.thalweg.richtext.RichTextFormat.HTML;
import static dev.thalweg.richtext.RichTextFormat.JSON;
import static dev.thalweg.richtext.RichTextFormat.MARKDOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.text.CollaborativeText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** ProseMirror's JSON, and what the other formats keep of it. */
class JsonTest {
    /* Everything that Markdown expresses beyond StarterKit. */
    private static final String CONTENT = """
            {'type':'taskList','content':[{'type':'taskItem','attrs':{'checked':true},'content':[
              {'type':'paragraph','content':[
                {'type':'text','text':'a','marks':[{'type':'highlight'},{'type':'subscript'}]},
                {'type':'text','text':'b','marks':[{'type':'highlight','attrs':{'color':'#fd0'}},{'type':'superscript'}]},
                {'type':'emoji','attrs':{'name':'tent'}},{'type':'inlineMath','attrs':{'latex':'a_1 < *b*'}},
                {'type':'formula','attrs':{'value':'2'}},{'type':'video','attrs':{'value':'https://example.org/q'}}]}]}]},
            {'type':'details','attrs':{'open':true},'content':[
              {'type':'detailsSummary','content':[{'type':'text','text':'More','marks':[{'type':'bold'}]}]},
              {'type':'detailsContent','content':[{'type':'blockMath','attrs':{'latex':'x\\n\\ny'}}]}]},
            {'type':'youtube','attrs':{'src':'https://example.org/y','start':5,'width':640,'height':480}},
            {'type':'twitch','attrs':{'src':'https://example.org/t','muted':true}},
            {'type':'audio','attrs':{'src':'/a.mp3','controls':true,'loop':false,'preload':'none'}}""";
    private static final String STYLES = """
            {'type':'heading','attrs':{'level':2,'textAlign':'center','dir':'ltr','indent':1},'content':[
              {'type':'text','text':'a','marks':[{'type':'link','attrs':{'href':'/a','target':'_top','rel':'tag','class':'x'}},
                {'type':'textStyle','attrs':{'color':'#F00','backgroundColor':'gold','fontFamily':'Open Sans, serif',
                  'fontSize':'9px','lineHeight':'1.5'}},{'type':'underline'}]}]},
            {'type':'image','attrs':{'src':'/a.png','textAlign':'right'}},
            {'type':'table','content':[{'type':'tableRow','content':[
              {'type':'tableCell','attrs':{'colspan':2,'rowspan':1,'colwidth':[80,90]},'content':[{'type':'paragraph'}]}]}]}""";
    private static final String OWN = """
            {'type':'callout','attrs':{'tone':'warm'},'content':[
              {'type':'title','content':[{'type':'text','text':'Note'},{'type':'hardBreak'}]},
              {'type':'paragraph','attrs':{'id':'p1'},'content':[
                {'type':'text','text':'Pack','marks':[{'type':'comment','attrs':{'id':1}},{'type':'comment','attrs':{'id':2}}]},
                {'type':'footnote','attrs':{'n':1},'content':[{'type':'text','text':'early'}]}]}]},
            {'type':'callout','content':[{'type':'chart','attrs':{'values':[1,2]}}]},
            {'type':'bulletList','content':[{'type':'step','content':[{'type':'paragraph'}]}]}""";

    private final CollaborativeText text = Replicas.newText();

    private static String doc(String... nodes) {
        return "{'type':'doc','content':[%s]}".formatted(String.join(",", nodes)).replace('\'', '"');
    }

    private static JsonValue json(CollaborativeText text) {
        return RandomDocuments.parse(JSON.export(text));
    }

    private static void assertSurvives(RichTextFormat format, String doc) {
        CollaborativeText source = Replicas.newText();
        assertThat(JSON.set(source, doc)).isEmpty();
        CollaborativeText copy = Replicas.newText();
        assertThat(format.set(copy, format.export(source))).isEmpty();
        assertThat(json(copy)).as(format.export(source)).isEqualTo(RandomDocuments.parse(doc));
    }

    @Test
    void theFreeExtensionsOfTiptapSurviveExportAndImport() {
        assertSurvives(MARKDOWN, doc(CONTENT));
        assertSurvives(HTML, doc(CONTENT, STYLES));
        assertSurvives(JSON, doc(CONTENT, STYLES, OWN));
        JSON.set(text, doc(CONTENT, STYLES));
        assertThat(RichTexts.read(text).toJson()).isEqualTo(json(text));
        assertThat(HTML.export(text)).doesNotContain("<iframe", " target=", " class=\"x");
    }

    @ParameterizedTest
    @EnumSource
    void aRevisionOfOwnTypesKeepsConcurrentTyping(Replicas.Kind kind) {
        Replicas replicas = Replicas.of(kind);
        JSON.set(replicas.backend(), doc(OWN));
        replicas.exchange();
        replicas.type("Note", "s");
        String revised = doc(OWN.replace("warm", "cold").replace("{'type':'comment','attrs':{'id':1}},", ""));
        JSON.set(replicas.backend(), revised);
        replicas.exchange();
        assertThat(json(replicas.user())).isEqualTo(RandomDocuments.parse(revised.replace("Note", "Notes")));
    }

    @Test
    void theNamesOfProseMirrorsBasicSchemaAreUnderstood() {
        assertThat(JSON.set(text, doc("""
                {'type':'bullet_list','content':[{'type':'list_item','content':[{'type':'paragraph','attrs':{'id':null},
                  'content':[{'type':'text','text':'a','marks':[{'type':'strong','attrs':{}}]},{'type':'hard_break'},
                    {'type':'mention','attrs':{'id':7}}]}]}]},
                {'type':'code_block','content':[{'type':'text','text':'b\\nc'}]}"""))).isEmpty();
        assertThat(MARKDOWN.export(text)).isEqualTo("- **a**  \n  @7\n\n```\nb\nc\n```\n");
    }

    @Test
    void anOwnBlockWithOnlyAnInlineNodeIsNoContainer() {
        JSON.set(text, doc("{'type':'caption','content':[{'type':'icon'}]}",
                "{'type':'paragraph','content':[{'type':'icon'}]}"));
        assertThat(text.contents().toString()).contains("\"$block\":\"caption\"").doesNotContain("$in");
    }

    @Test
    void anOwnBlockWithOnlyALinkedImageKeepsTheLink() {
        String image = "{'type':'image','attrs':{'src':'/i.png'},'marks':[{'type':'link','attrs':{'href':'/oak'}}]}";
        assertThat(JSON.set(text, doc("{'type':'caption','content':[" + image + "]}"))).isEmpty();
        assertThat(JSON.export(text)).contains("/oak");
        assertThat(JSON.set(text,
                doc("{'type':'figure','content':[" + image + ",{'type':'caption','content':[{'type':'hardBreak'}]}]}")))
                .containsExactly(new Omission("attribute", "image with the mark link"));
    }

    @Test
    void aBlockInsideATextIsReportedAndItsTextStays() {
        assertThat(JSON.set(text,
                doc("{'type':'heading','content':[{'type':'paragraph','content':[{'type':'text','text':'a'}]}]}")))
                .containsExactly(new Omission("element", "paragraph"));
        assertThat(MARKDOWN.export(text)).isEqualTo("# a\n");
    }

    @Test
    void unsafeAndMalformedValuesAreReported() {
        assertThat(JSON.set(text, doc("""
                {'type':'heading','attrs':{'level':9},'content':[{'type':'text','text':'a','marks':[
                  {'type':'link','attrs':{'href':'javascript:go()'}},{'type':'$block'}]}]},
                {'type':'card','attrs':{'url':'javascript:go()'}}"""))).containsExactly(
                new Omission("attribute", "heading level=9"), new Omission("link", "javascript:go()"),
                new Omission("element", "$block"), new Omission("attribute", "card url=\"javascript:go()\""));
        assertThat(text.contents().toString()).doesNotContain("javascript");
    }

    @Test
    void otherJsonChangesNothing() {
        MARKDOWN.set(text, "kept");
        for (String input : List.of("", "[]", "{\"default\":" + doc() + "}", "{\"type\":\"paragraph\"}", doc("7"),
                doc("{'type':'text','text':'a','marks':[" + "{'type':'b'},".repeat(1_000) + "{'type':'b'}]}"),
                doc("{'type':'text'}"), doc("{'type':'blockquote','content':[".repeat(65) + "]}".repeat(65)))) {
            assertThatIllegalArgumentException().as(input).isThrownBy(() -> JSON.set(text, input));
        }
        assertThat(RichTexts.toPlainText(text)).isEqualTo("kept");
        assertSurvives(JSON,
                doc("{'type':'blockquote','content':[".repeat(64) + "{'type':'paragraph'}" + "]}".repeat(64)));
    }
}
