package dev.thalweg.agents;

import static dev.thalweg.agents.Shop.replace;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.richtext.RichTextFormat;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Replacements in a text with computed numbers and references. */
class ClausesTest {
    private static final String REFERENCE = "<span data-type=\\'thalweg-reference\\' data-target=\\'rent\\'>1.1</span>";

    private final Shop shop = new Shop();

    @BeforeEach
    void write() {
        String number = "'thalwegNumber':{'list':'l','level':1,'formats':[{'text':'%1.'},{'text':'%1.%2'}]}";
        shop.bob(parts -> RichTextFormat.JSON.set(parts.terms().collaborative(), """
                {'type':'doc','content':[
                {'type':'paragraph','attrs':{'thalwegId':'rent',NUMBER},'content':[{'type':'text','text':'Rent is due.'}]},
                {'type':'paragraph','attrs':{'thalwegId':'late',NUMBER},'content':[{'type':'text','text':'Despite '},
                {'type':'thalwegReference','attrs':{'target':'rent'}},{'type':'text','text':' we wait.'}]}]}"""
                .replace("NUMBER", number).replace('\'', '"')));
    }

    @AfterEach
    void close() {
        shop.close();
    }

    private String accepted(String find, String with) {
        assertThat(shop.change(replace("/terms", find, with))).startsWith("stored");
        shop.bob(parts -> Suggestions.accept(parts.terms(),
                Suggestions.list(parts.terms()).stream().map(Suggestion::id).toList()));
        return shop.read(",'path':'/terms'");
    }

    @Test
    void labelsAndReferencesInsideAReplacementStayComputed() {
        assertThat(accepted("1.2 Despite " + REFERENCE + " we wait", "1.2 Under " + REFERENCE + " we sue"))
                .contains("1.1 Rent is due.\n\n| 1.2 Under " + REFERENCE.replace("\\", "") + " we sue.");
        shop.bob(parts -> assertThat(parts.terms().getText()).doesNotContain("1"));
    }

    @Test
    void aNewClauseRenumbersTheOthers() {
        assertThat(accepted("1.1 Rent", "1.1 Keys are lent.\\n\\n1.2 Rent")).contains("1.1 Keys are lent.",
                "1.2 Rent is due.", "1.3 Despite", ">1.2</span>");
        shop.bob(parts -> assertThat(parts.terms().getText()).doesNotContain("1"));
    }

    @Test
    void aClauseIsReadByItsNumber() {
        assertThat(shop.read(",'section':'Clause 1.1'")).endsWith("/terms:\n| 1.1 Rent is due.\n");
        assertThat(shop.read(",'section':'2'")).contains("1.2 Despite").doesNotContain("Rent");
        assertThat(shop.read(",'section':'9'")).startsWith("ERROR There is no section '9'");
    }

    @Test
    void aLabelIsNeverTurnedIntoText() {
        assertThat(shop.change(replace("/terms", "1.1 Rent", "7.7 Rent"))).startsWith("ERROR");
        assertThat(shop.change(replace("/terms", "Despite " + REFERENCE, "Under 1.1"))).startsWith("ERROR")
                .contains("<span>");
        assertThat(accepted("Despite " + REFERENCE + " we", "We")).contains("1.2 We wait.");
    }
}
