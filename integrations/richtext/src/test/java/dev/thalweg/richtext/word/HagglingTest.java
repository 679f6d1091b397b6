package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.file;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static dev.thalweg.richtext.word.TestFiles.withoutNames;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Both sides make offers for one number in turn. */
class HagglingTest extends RedlineFixture {
    /* The first is that of the contract. Neighbours have digits in common. */
    private static final List<String> NUMBERS = List.of("72", "24", "45", "145", "50");
    private static final Author EVE = new Author("eve", "Eve");

    /** How our side makes its offers. */
    enum Manner {
        ONE_SUGGESTION, TWO_COLLEAGUES, AFTER_DECLINING, DIRECTLY
    }

    enum Ending {
        THEY_ACCEPT_ALL, THEY_REJECT_ALL, THEY_WAIT, THEY_START_AGAIN, LAST_IS_DECLINED, WE_ACCEPT
    }

    record Chain(boolean weBegin, int offers, Manner manner, Ending ending, boolean named) {
        boolean isOurs(int offer) {
            return weBegin == (offer % 2 == 1);
        }

        /** Selects one of the four lengths for each pair of a manner and an ending. */
        boolean isSample() {
            return (offers + manner.ordinal() + ending.ordinal()) % (NUMBERS.size() - 1) == 0;
        }
    }

    private boolean named = true;

    static Stream<Chain> chains() {
        List<Chain> chains = new ArrayList<>();
        for (int offers = 1; offers < NUMBERS.size(); offers++) {
            for (Manner manner : Manner.values()) {
                for (Ending ending : Ending.values()) {
                    for (boolean weBegin : List.of(true, false)) {
                        chains.add(new Chain(weBegin, offers, manner, ending, true));
                        chains.add(new Chain(weBegin, offers, manner, ending, false));
                    }
                }
            }
        }
        return chains.stream().filter(each -> each.ending != Ending.WE_ACCEPT || !each.isOurs(each.offers));
    }

    static Stream<Chain> sampleChains() {
        return chains().filter(Chain::isSample);
    }

    static Stream<Chain> furtherChains() {
        return chains().filter(each -> !each.isSample());
    }

    @Tag("deep")
    @ParameterizedTest
    @MethodSource
    void furtherChains(Chain chain) {
        aChainEndsWithTheRightNumber(chain);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("sampleChains")
    void aChainEndsWithTheRightNumber(Chain chain) {
        haggle(chain);
        String last = NUMBERS.get(chain.offers);
        boolean suggests = chain.manner != Manner.DIRECTLY;
        switch (chain.ending) {
            case THEY_ACCEPT_ALL -> {
                receive(TrackedFiles.decided(redline(), true, any -> true));
                expect(last, last);
                if (chain.isOurs(chain.offers)) {
                    assertThat(suggestions()).isEmpty();
                } else if (suggests) {
                    assertThat(numberIn(declined())).isEqualTo("72");
                }
            }
            case THEY_REJECT_ALL -> {
                var response = receive(TrackedFiles.decided(redline(), false, any -> true));
                assertThat(describe(response.review().omissions())).noneMatch(each -> each.contains("accepted"));
                assertThat(response.decisions()).noneMatch(WordFiles.Decision::accepted);
                expect("72", "72");
                assertThat(suggestions()).allMatch(each -> !suggests && each.startsWith("sam"));
            }
            case THEY_WAIT -> {
                assertThat(receive(redline())).isEqualTo(new WordFiles.Response(NOTHING, List.of()));
                expect("72", last);
            }
            case THEY_START_AGAIN -> {
                byte[] rejected = TrackedFiles.decided(redline(), false, any -> true);
                assertThat(receive(countered(edited(rejected, "<w:r>.*</w:r>", sentence()), "72", "60")).accepted())
                        .isEmpty();
                expect("72", "60");
            }
            case LAST_IS_DECLINED -> {
                edit(page -> Suggestions.decline(page.text(), offersOf(page, last)));
                expect("72", numberIn(accepted()));
                assertThat(numberIn(accepted())).isIn(NUMBERS);
            }
            case WE_ACCEPT -> {
                edit(page -> Suggestions.accept(page.text(), offersOf(page, last)));
                assertThat(suggestions()).isEmpty();
                expect(last, last);
            }
        }
    }

    @Test
    void ourRejectedOfferDoesNotLeaveInTheirName() {
        aChainEndsWithTheRightNumber(new Chain(true, 3, Manner.ONE_SUGGESTION, Ending.THEY_REJECT_ALL, true));
    }

    @Test
    void theyRejectOnlyOurLastOffer() {
        haggle(new Chain(true, 3, Manner.TWO_COLLEAGUES, Ending.THEY_WAIT, true));
        assertThat(receive(TrackedFiles.decided(redline(), false, "Eve"::equals)).declined()).containsExactly("offer3");
        expect("72", "45");
    }

    @Test
    void wordsAfterARejectedOfferDoNotReplaceTheOldNumber() {
        haggle(new Chain(true, 1, Manner.ONE_SUGGESTION, Ending.THEY_WAIT, true));
        receive(edited(redline(), "<w:del .*</w:ins>", run("72") + tracked("ins", "Bo", run(" working"))));
        assertThat(suggestions()).containsExactly("word:Bo - + working");
    }

    @Test
    void anAnswerWithoutPropertiesThatRepeatsTheirOfferIsComparedWithOurRedline() {
        String offer = "a reasonable number of working";
        open(file(line("The host runs the servers of the customer in two separate buildings.") + line(sentence())));
        receive(countered(redline(), "72", offer));
        typeOver(find(offer), offer.length(), "24", Tags.of("ours", ADA, 1));
        receive(TestFiles.inspected(withoutNames(countered(redline(), "24", offer))));
        assertThat(accepted()).contains("within " + offer + " hours");
    }

    @ParameterizedTest
    @EnumSource(Manner.class)
    void listsAndDecisionsNeverJoinTwoNumbers(Manner manner) {
        for (int offers : List.of(2, 3)) {
            haggle(new Chain(true, offers, manner, Ending.THEY_WAIT, true));
            assertThat(ORIGINALS.preview(client, id, ADA).join().changes().stream()
                    .flatMap(each -> Stream.of(each.before(), each.after())).filter(each -> !each.isEmpty()))
                    .contains("72", NUMBERS.get(offers)).isSubsetOf(NUMBERS);
            var decisions = receive(TrackedFiles.decided(redline(), true, any -> true)).decisions();
            assertThat(decisions.isEmpty()).isEqualTo(offers == 2);
            assertThat(decisions.stream().flatMap(each -> Stream.of(each.before(), each.after()))
                    .filter(each -> !each.isEmpty())).isSubsetOf(NUMBERS);
        }
    }

    @Test
    void twoOffersSideBySideAreReported() {
        haggle(new Chain(false, 1, Manner.ONE_SUGGESTION, Ending.THEY_WAIT, true));
        typeOver(find("72"), 2, "50", Tags.of("ours", ADA, 1));
        assertThat(describe(ORIGINALS.preview(client, id, ADA).join().omissions())).singleElement().asString()
                .matches("difference: .*: two suggestions join into the number “(5024|2450)”");
    }

    @Test
    void twoOffersInWordsAreReportedToo() {
        open(file(THEIR_REPLACEMENT));
        typeOver(find("thirty"), "thirty days".length(), "one week", Tags.of("ours", ADA, 1));
        assertThat(describe(ORIGINALS.preview(client, id, ADA).join().omissions())).singleElement().asString()
                .contains("two replacements of the same words join into", "forty days", "week");
    }

    @Test
    void theirReturnToAnUntrackedNumberIsOneSuggestion() {
        haggle(new Chain(true, 2, Manner.ONE_SUGGESTION, Ending.THEY_WAIT, true));
        receive(TrackedFiles.decided(redline(), true, any -> true));
        decline("Bo");
        receive(TrackedFiles.decided(redline(), false, any -> true));
        assertThat(suggestions()).containsExactly("sam -72 +45");
        expect("45", "45");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theirAcceptedNumberStaysTrackedWithTheSpaceThatWeHaveInserted(boolean spaceIsFirst) {
        open(file(line("The fee is due in week.")));
        change(find(spaceIsFirst ? "." : "The"), plain(" "));
        String number = tracked("ins", "Bo", run("12"));
        receive(edited(redline(), "<w:ins .*</w:ins>", spaceIsFirst ? "$0" + number : number + "$0"));
        accept("Bo");
        checkAccepted(redline());
        assertThat(TrackedFiles.shown(TrackedFiles.decided(redline(), false, any -> true), "main"))
                .isEqualTo("The fee is due in week.¶");
        receive(TrackedFiles.decided(redline(), true, any -> true));
        assertThat(suggestions()).isEmpty();
        assertThat(shown("main")).contains("12").doesNotContain("[");
    }

    @Test
    void aNumberWithSeparatorsIsReplacedAsAWhole() {
        open(file(line("Pay 1,000,000.00 euros.")));
        replace("1,", "2,");
        assertThat(checked()).isEqualTo("Pay [-Ada 1,000,000.00][+Ada 2,000,000.00] euros.¶");
    }

    private static String sentence() {
        return run("The host reports each outage within ") + run("72") + run(" hours of its start.");
    }

    private void haggle(Chain chain) {
        named = chain.named;
        open(file(line(sentence())));
        for (int offer = 1; offer <= chain.offers; offer++) {
            if (chain.isOurs(offer)) {
                offer(chain.manner, offer);
            } else {
                receive(countered(redline(), NUMBERS.get(offer - 1), NUMBERS.get(offer)));
            }
        }
    }

    private void offer(Manner manner, int offer) {
        if (manner == Manner.AFTER_DECLINING || manner == Manner.DIRECTLY) {
            edit(page -> Suggestions.decline(page.text(),
                    Suggestions.list(page.text()).stream().map(Suggestion::id).toList()));
        }
        String shown = numberIn(accepted());
        if (manner == Manner.DIRECTLY) {
            replace(shown, NUMBERS.get(offer));
        } else {
            typeOver(find(" hours") - shown.length(), shown.length(), NUMBERS.get(offer),
                    Tags.of(manner == Manner.ONE_SUGGESTION ? "offer" : "offer" + offer,
                            manner == Manner.TWO_COLLEAGUES && offer > 2 ? EVE : ADA, TestFiles.TIME.toEpochMilli()));
        }
    }

    private static byte[] countered(byte[] sent, String number, String other) {
        return edited(sent, "<w:r>(?:<w:rPr/>)?<w:t[^>]*>" + number + "</w:t></w:r>(</w:ins>|)",
                tracked("del", "Bo", run(number).replace("w:t", "w:delText")) + "$1"
                        + tracked("ins", "Bo", run(other)));
    }

    private static List<String> offersOf(Page page, String number) {
        return Suggestions.list(page.text()).stream().filter(each -> each.inserted().endsWith(number))
                .map(Suggestion::id).toList();
    }

    private WordFiles.Response receive(byte[] answer) {
        WordFiles.Response response = answerWith(named ? answer : withoutNames(answer));
        assertThat(warnings(response)).isEmpty();
        return response;
    }

    /* Checks the next redline with all changes rejected and accepted. */
    private void expect(String before, String after) {
        byte[] next = redline();
        String shown = numberIn(TrackedFiles.shown(next, "main"));
        assertThat(omissions).as(shown).isEmpty();
        assertThat(Stream.of(false, true)
                .map(accepts -> numberIn(TrackedFiles.shown(TrackedFiles.decided(next, accepts, any -> true), "main"))))
                .as(shown).containsExactly(before, after);
        assertThat(shown.split("\\D+", -1)).as(shown).allMatch(each -> each.matches("|60") || NUMBERS.contains(each));
    }

    private static String numberIn(String sentence) {
        return sentence.replaceAll(".*within | hours.*", "");
    }
}
