package dev.thalweg.agents;

import static dev.thalweg.agents.Shop.add;
import static dev.thalweg.agents.Shop.replace;
import static dev.thalweg.agents.Shop.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.richtext.RichTexts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Words and values that a model does not write exactly as they are stored. */
class SpellingTest {
    private final Shop shop = new Shop();

    @BeforeEach
    void write() {
        shop.bob(parts -> RichTexts.setMarkdown(parts.terms().collaborative(),
                "The **Seller** packs ropes & oars.\n\nThe buyer’s\u00a0crew loads the ropes."));
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void aSearchIgnoresFormattingEscapesAndTypography() {
        assertThat(shop.read(",'find':'seller packs ropes & oars'")).contains("**Seller** packs")
                .doesNotContain("crew");
        assertThat(shop.read(",'find':'**Seller**'")).contains("packs");
        assertThat(shop.read(",'find':'buyer\\u0027s crew'")).contains("loads");
        assertThat(new WordSearch("a & b").in("<td><em>A</em> &amp; b</td>"))
                .containsExactly(new WordSearch.Range(8, 22));
    }

    @Test
    void aSearchReturnsNothingTwice() {
        shop.bob(parts -> parts.script().insertText(0,
                "x".repeat(3000) + " keel one keel two " + "y".repeat(290) + " keel " + "z".repeat(3000)));

        assertThat(shop.read(",'find':'keel'")).containsOnlyOnce("keel two").contains("y keel z").hasSizeLessThan(1000);
    }

    @Test
    void aFailedReplacementShowsWhatToCopy() {
        assertThat(shop.change(replace("/terms", "Seller packs", "crew ships")))
                .startsWith("ERROR").contains("\n| The **Seller** packs ropes");
        assertThat(shop.change(replace("/terms", "ropes", "lines")))
                .startsWith("ERROR").contains("(2)", "oars.\n| The buyer", "loads the ropes.");
    }

    @Test
    void theWordsAroundAChangeNeedNoMarkupOrTypography() {
        shop.change(replace("/terms", "The Seller packs ropes & oars", "The Vendor packs ropes & oars"),
                replace("/terms", "buyer\\u0027s crew loads", "buyer\\u0027s crew never loads"));

        assertThat(shop.accepted())
                .isEqualTo("The **Vendor** packs ropes \\& oars.\n\nThe buyer’s\u00a0crew never loads the ropes.");
    }

    @Test
    void aCommentTakesWordsWithTheirMarkdown() {
        shop.change("{'op':'comment','path':'/terms','find':'**Seller** packs','body':'Who?'}");

        assertThat(shop.content()).contains("on 'Seller packs': Assistant for Ada: 'Who?'");
    }

    @Test
    void aPendingInsertionHasItsPlace() {
        shop.change(replace("/terms", "packs ropes", "packs new ropes"));

        assertThat(shop.read(",'find':'pending'"))
                .contains("'' -> 'new ', giving 'The Seller packs new ropes & oars.'");
    }

    @Test
    void jsonInAStringIsReadWhereNoStringFits() {
        assertThat(shop.change(set("/order/items/1/amount", "'7'"), set("/order/items/1/article", "'8'"),
                add("/order/spare", "'{\\'article\\':\\'Net\\',\\'amount\\':1,\\'price\\':\\'2\\'}'")))
                .startsWith("stored");
        shop.tools = Shop.PROPOSING;
        shop.change(set("/order/items/1/amount", "'9'"));

        assertThat(shop.content()).contains("'amount':7,'article':'8'", "'article':'Net'", "proposing 7 -> 9");
        assertThat(shop.change(set("/order/items/1/amount",
                "'{\\'type\\':\\'__fluid_handle__\\',\\'url\\':\\'/a\\'}'"))).contains("must not contain handles");
    }
}
