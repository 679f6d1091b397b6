package dev.thalweg.agents;

import static dev.thalweg.agents.Shop.append;
import static dev.thalweg.agents.Shop.replace;
import static dev.thalweg.agents.Shop.replaceAll;
import static dev.thalweg.agents.Shop.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.DocumentType;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Empty texts, new paragraphs, terms, and the groups of one call. */
class WritingTest {
    private final Shop shop = new Shop();

    @AfterEach
    void close() {
        shop.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptyTextGetsASuggestionThatCanBeRewritten(boolean withoutParagraph) {
        shop.terms("");
        if (withoutParagraph) {
            shop.bob(parts -> parts.terms().removeText(0, parts.terms().getLength()));
        }
        for (String change : List.of(append("/terms", "X"), set("/terms", "'X'"), replace("/terms", "", "X"))) {
            String words = "**Yes**, " + change.length();
            assertThat(shop.change(change.replace("X", words + "\\n\\n- always"))).startsWith("stored");
            assertThat(shop.accepted()).isEqualTo(words + "\n\n- always");
        }
        assertThat(shop.content()).contains("/terms: (only suggestions)\npending, by Assistant for Ada: '' -> 'Yes");
        shop.change(replace("/terms", "always", "often"));
        assertThat(shop.accepted()).endsWith("- often");
    }

    @Test
    void anAnswerThatAnotherUserHasWrittenMeanwhileIsAConflict() {
        shop.terms("");
        int version = shop.version();
        shop.carl("", "No");

        assertThat(shop.change(set("/terms", "'Yes'"))).contains("Carl has suggested words");
        assertThat(shop.change(version, set("/terms", "'Yes'"))).endsWith("Read it again.");
        assertThat(shop.change(version, append("/terms", "Yes"))).endsWith("Read it again.");
    }

    @Test
    void paragraphsAreAppendedInTheirOrder() {
        shop.change(append("/terms", "We pay tax."), append("/terms", "We pay rent."), append("/script", "moor"));
        String last = shop.change(append("/terms", "We pay fees."), append("/script", "rest"));

        assertThat(shop.accepted()).endsWith("gate.\n\nWe pay tax.\n\nWe pay rent.\n\nWe pay fees.");
        assertThat(shop.content()).endsWith("| sail north\n| moor\n| rest\n");
        shop.undo(last);
        assertThat(shop.accepted()).endsWith("We pay rent.");
    }

    @Test
    void aTermIsReplacedAsWholeWordsWithItsFormats() {
        shop.terms(
                "The **Seller** is a Seller.\n\n[Seller’s site](https://example.org/Seller) lists Sellers.\n\nSELLER");
        String before = shop.content();

        String result = shop.change(replaceAll("/terms", "Seller", "Owner"), replace("/terms", "a Seller", "an Owner"));

        assertThat(result).contains("suggested in 2 places", "\n| SELLER", "\"Sellers\" (1), \"SELLER\" (1)")
                .doesNotContain("pending");
        assertThat(shop.accepted()).isEqualTo(
                "The **Owner** is an Owner.\n\n[Owner’s site](https://example.org/Seller) lists Sellers.\n\nSELLER");
        shop.undo(result);
        assertThat(shop.content()).isEqualTo(before);
    }

    @Test
    void termsAreSwappedExtendedAndRenamedAgain() {
        shop.terms("Buyer pays Seller a Fee, the Base Fee.");

        shop.change(replaceAll("/terms", "Buyer", "Seller"), replaceAll("/terms", "Seller", "Buyer"),
                replaceAll("/terms", "Fee", "Base Fee"));
        shop.change(replaceAll("/terms", "Buyer", "Client"));

        assertThat(shop.accepted()).isEqualTo("Seller pays Client a Base Fee, the Base Fee.");
        assertThat(shop.change(replaceAll("/terms", "fee", "x"))).startsWith("ERROR changes[0]")
                .contains("\"Fee\" (2)");
    }

    @Test
    void aRenamingIsCorrectedWithTheOriginalTerm() {
        shop.terms("Seller packs. Seller signs as Seller_name.");
        shop.change(replaceAll("/terms", "Seller", "Vendr"));
        shop.change(replaceAll("/terms", "Vendr", "Vendor"));

        assertThat(shop.change(replaceAll("/terms", "Seller", "Owner"))).contains("2 places, in place of your earlier");

        assertThat(shop.accepted()).isEqualTo("Owner packs. Owner signs as Seller\\_name.");
        assertThat(shop.content()).doesNotContain("Vend");
    }

    @Test
    void acceptingATermAcceptsNothingOfOthers() {
        shop.terms("Seller packs.\n\nOnly Seller insures it.\n\nWe sail.");
        shop.carl("sail.", "sail. Seller pays all.");
        shop.carl("Only Seller insures it.\n\n", "");

        assertThat(shop.change(replaceAll("/terms", "Seller", "Owner"))).contains("suggested in 1 place.",
                "insert:\n| We sail. Seller pays all.", "delete:\n| Only Seller insures");
        assertThat(shop.accepted()).isEqualTo("Owner packs.\n\nWe sail. Seller pays all.");
    }

    @Test
    void eachCallHasItsGroup() {
        shop.tools = Shop.PROPOSING;
        shop.change(replaceAll("/terms", "is", "was"), replace("/terms", "gate", "pier"), set("/title", "'Fall'"),
                set("/window/opens", "9"));
        shop.change(replace("/terms", "Terms", "Rules"));

        List<String> ids = shop.get(parts -> Suggestions.list(parts.terms()).stream().map(Suggestion::id).toList());
        String group = ids.getLast().replaceFirst("~\\d+$", "");
        assertThat(ids).map(id -> id.startsWith(group + "~")).containsExactly(false, true, true, true);
        assertThat(shop.backend.read(Shop.ID, DocumentType.of(parts -> parts.object("comments", SharedMap.TYPE)),
                map -> map.keys().stream().map(key -> Objects.requireNonNull(map.get(key)).toJson()).toList()).join())
                .hasSize(2).allMatch(comment -> comment.contains("\"group\":\"" + group + "\""));
    }
}
