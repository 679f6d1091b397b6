package dev.thalweg.agents;

import static dev.thalweg.agents.Shop.replace;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Reviewing;
import dev.thalweg.text.TextEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replacements of words for which there is a pending suggestion. */
class CounterOffersTest {
    private final Shop shop = new Shop();

    @AfterEach
    void close() {
        shop.close();
    }

    private void acceptThoseOfTheAgent() {
        shop.bob(parts -> Suggestions.accept(parts.terms(), Suggestions.list(parts.terms()).stream()
                .filter(each -> each.author().id().equals("ada")).map(Suggestion::id).toList()));
    }

    @ParameterizedTest
    @CsvSource({"90 days, 90 days, 45 days", "90 days, 30 days, 45 days", "three months, 30 days, 45 days",
        "90 days, 30 days, a week", "30 working days, 30 days, a week", "90 days, 90 days, 30 days",
        "30 working days, 30 working days, 30 calendar days"})
    void theOldAndTheNewWordsBothGiveACounterOffer(String offer, String find, String with) {
        shop.terms("Pay in **30 days** net.");
        shop.carl("30 days", offer);
        String before = shop.content();
        String change = replace("/terms", "in " + find, "in " + with);

        shop.undo(shop.change(change));
        assertThat(shop.content()).isEqualTo(before);
        assertThat(shop.change(change)).endsWith("suggested as a counter-offer");

        acceptThoseOfTheAgent();
        assertThat(shop.content()).contains("| Pay in **" + with + "** net.").doesNotContain("pending");
    }

    @ParameterizedTest
    @CsvSource({"8, 1, 9, 90, 30", "8, 1, 9, 90, 90", "10, 0, 0, 300, 30", "8, 0, 1, 130, 30", "9, 1, 5, 35, 30"})
    void singleTypedDigitsCountAsWholeNumbers(int at, int deleted, String typed, String offer, String find) {
        shop.terms("Pay in 30 days.");
        shop.bob(parts -> Suggestions.by(Shop.CARL, parts.terms()).apply(List.of(new TextEdit.Retain(at),
                new TextEdit.Delete(deleted), new TextEdit.Insert(typed, JsonObject.EMPTY))));

        assertThat(shop.content()).contains("pending, by Carl: '30' -> '" + offer + "'");
        shop.change(replace("/terms", find + " days", "45 days"));

        assertThat(shop.accepted()).isEqualTo("Pay in 45 days.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"in part", "in the full"})
    void aChangeOfStruckWordsBringsTheirPhraseBack(String with) {
        shop.terms("Pay now and in full today.\n\nShip it all.");
        shop.carl(" and in full", "");
        shop.carl("Ship it all.", "");

        assertThat(shop.change(replace("/terms", "Ship", "Send"))).contains("deletes the paragraph");
        shop.change(replace("/terms", "in full", with));

        assertThat(shop.accepted()).isEqualTo("Pay now and " + with + " today.");
        acceptThoseOfTheAgent();
        assertThat(shop.content()).contains("| Pay now and " + with + " today.");
    }

    @Test
    void aRetypedSentenceKeepsItsOtherChanges() {
        shop.terms("Pay in 30 days.");
        shop.bob(parts -> Suggestions.by(Shop.CARL, parts.terms()).apply(List.of(new TextEdit.Retain(1),
                new TextEdit.Delete(15), new TextEdit.Insert("Settle within 30 days net.", JsonObject.EMPTY))));

        shop.change(replace("/terms", "30 days", "45 days"));

        assertThat(shop.accepted()).isEqualTo("Settle within 45 days net.");
    }

    @Test
    void oneReplacementMayEncloseAnother() {
        shop.terms("Pay 10 euros to the bank in 30 days.");

        assertThat(shop.change(replace("/terms", "10 euros to the bank in 30", "20 euros to the bank in 45"),
                replace("/terms", "bank", "seller"))).startsWith("stored");
        assertThat(shop.accepted()).isEqualTo("Pay 20 euros to the seller in 45 days.");
    }

    @Test
    void laterRoundsBuildOnTheLastOffer() {
        shop.terms("Pay in 30 days.");
        shop.change(replace("/terms", "30", "20"));
        shop.bob(parts -> RichTexts.setMarkdown(Reviewing.by(Shop.CARL, parts.terms())
                .countering(Replacements.ids(Suggestions.list(parts.terms())), () -> "answer"), "Pay in 90 days."));

        assertThat(shop.change(replace("/terms", "30", "1"), replace("/terms", "90", "2"))).contains("Join both");
        for (String round : List.of("30 90", "30 45", "45 50", "30 60")) {
            assertThat(shop.change(replace("/terms", round.substring(0, 2), round.substring(3)))).startsWith("stored");
            assertThat(shop.accepted()).isEqualTo("Pay in " + round.substring(3) + " days.");
        }
        assertThat(shop.content()).contains("'20' -> '90', after 'Pay in ' (countered)", "'90' -> '45'",
                "'50' -> '60'");
        acceptThoseOfTheAgent();
        assertThat(shop.content()).contains("| Pay in 60 days.").doesNotContain("pending");
    }

    @Test
    void theQuotedWordsAddressThePlaceAlsoInAComment() {
        shop.terms("Pay in 30 days.\n\nLeave in 90 days.\n\nShip in 30 days.");
        shop.carl("Pay in 30", "Pay in 90");

        assertThat(shop.content()).contains("giving 'Pay in 90 days.'");
        String mistaken = shop.change(replace("/terms", "90 days", "45 days"));
        assertThat(mistaken).contains("A pending suggestion elsewhere");
        shop.undo(mistaken);
        assertThat(
                shop.change(replace("/terms", "Pay in 90 days.", "Pay in 45 days."), replace("/terms", "Ship", "Send"),
                        "{'op':'comment','path':'/terms','find':'Pay in 90 days','body':'Too long'}"))
                .startsWith("stored");

        assertThat(shop.accepted()).isEqualTo("Pay in 45 days.\n\nLeave in 90 days.\n\nSend in 30 days.");
        assertThat(shop.read(",'find':'Too long'")).contains("| Pay in 30", "(countered)", "'90' -> '45'");
    }

    @Test
    @Tag("deep")
    void randomRoundsNeverJoinWordsOrChangeTheBase() {
        for (int seed = 0; seed < 60; seed++) {
            try (Shop fresh = new Shop()) {
                negotiate(fresh, new Random(seed));
            }
        }
    }

    private static void negotiate(Shop shop, Random random) {
        String base = "a0 a1 a2 a3 a4 a5.\n\nb0 b1 b2 b3.";
        shop.terms(base);
        List<String> log = new ArrayList<>();
        for (int round = 0; round < 6; round++) {
            String before = shop.accepted();
            String source = round % 2 == 1 && random.nextBoolean() ? base : before;
            List<MatchResult> words = Pattern.compile("\\w+").matcher(source).results().toList();
            int first = random.nextInt(words.size());
            String find = source.substring(words.get(first).start(),
                    words.get(Math.min(words.size() - 1, first + random.nextInt(3))).end())
                    .replaceFirst("(?s)\\..*", "");
            String word = "n" + round;
            String with = List.of(word, word + " m" + round, find + " " + word, word + " " + find)
                    .get(random.nextInt(4));
            log.add(before + ": " + find + " -> " + with);
            if (round % 2 == 0) {
                shop.bob(parts -> RichTexts.setMarkdown(Reviewing.by(Shop.CARL, parts.terms())
                        .countering(Replacements.ids(Suggestions.list(parts.terms())), () -> word),
                        before.replace(find, with)));
            } else if (shop.change(replace("/terms", find, with)).startsWith("stored")) {
                String after = shop.accepted();
                assertThat(after).as("%s", log).containsOnlyOnce(word).doesNotContainPattern("\\w{3}");
                if (before.contains(find) && base.contains(find)) {
                    // An insertion into the base follows the pending ones at its place.
                    assertThat(after.split("\\W+", -1)).as("%s", log)
                            .containsExactlyInAnyOrder(before.replace(find, with).split("\\W+", -1));
                } else if (before.contains(find)) {
                    assertThat(after).as("%s", log).isEqualTo(before.replace(find, with));
                }
            } else {
                assertThat(before).as("%s", log).doesNotContain(find);
            }
        }
        assertThat(shop.<String>get(parts -> RichTexts.toMarkdown(parts.terms().collaborative())))
                .isEqualTo(base + "\n");
    }

    @Test
    void anOfferThatItHasNotReadIsAConflict() {
        int version = shop.version();
        shop.carl("90", "120");

        assertThat(shop.change(version, replace("/terms", "90", "45"))).endsWith("Read it again.");
    }
}
