package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.inRun;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.word.internal.read.FlatText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two reviewers return copies of one export, while the team edits and decides. The id of a document has its seed. */
@Tag("slow")
class TwoReviewersRandomTest extends WordFixture {
    private static final int CASES = Integer.getInteger("thalweg.word.cases", 40);
    private static final Pattern WORDS = Pattern.compile("[a-z]\\d{3}");
    private static final String FORM = """
            ## w w w

            w w w w w w

            1. w w w
            2. w w w

            | w w w | w w w |
            | --- | --- |
            | w w w | w w w |

            w w w w w w""";

    /**
     * A tracked change of the word at a place. Every third word stays, and gets the insertions.
     *
     * @param added the new word, or the empty string
     */
    private record Change(String author, int place, String added) {
        boolean removes() {
            return place % 3 != 0;
        }
    }

    /* For each place, the words that the base must have there. */
    private final List<Set<String>> expected = new ArrayList<>();
    /* The words that each pending change removes if it is accepted. */
    private final Map<Change, Set<String>> pending = new LinkedHashMap<>();
    private int words;

    private static String original(int place) {
        return "w" + (100 + place);
    }

    @Test
    void noWordIsLostOrDoubled() {
        int conflicts = 0;
        for (int seed = 0; seed < CASES; seed++) {
            id = "seed-" + seed;
            Random random = new Random(seed);
            expected.clear();
            words = 100;
            byte[] sent = sent(Pattern.compile("w").matcher(FORM).replaceAll(found -> {
                expected.add(new HashSet<>(Set.of(original(expected.size()))));
                return original(expected.size() - 1);
            }));
            for (String author : List.of("Rita", "Bo")) {
                IntStream.range(0, 3).forEach(i -> editDirectly(random));
                conflicts += upload(sent, author, random);
                decide(random, 3);
            }
            editDirectly(random);
            decide(random, 1);
            assertThat(suggestions()).as(id).isEmpty();
        }
        assertThat(conflicts).isGreaterThan(CASES);
    }

    private int upload(byte[] sent, String author, Random random) {
        byte[] file = sent;
        for (int place : random.ints(0, expected.size()).distinct().limit(8).toArray()) {
            String word = original(place);
            Change change = new Change(author, place, place % 3 != 0 && random.nextInt(3) == 0 ? "" : "r" + words++);
            file = edited(file, word, !change.removes() ? word + inRun(tracked("ins", author, run(" " + change.added)))
                    : inRun(tracked("del", author, run(word)) + tracked("ins", author, run(change.added))));
            // A replacement also replaces what others have put in the place of its word.
            pending.put(change, !change.removes() ? Set.of()
                    : change.added.isEmpty() ? Set.of(word) : Set.copyOf(expected.get(place)));
        }
        int conflicts = review(file).conflicts().size();
        assertThat(review(file).suggestions()).as(id).isZero();
        check();
        return conflicts;
    }

    private void editDirectly(Random random) {
        int place = 3 * random.nextInt(expected.size() / 3) + 1 + random.nextInt(2);
        String word = original(place);
        String added = random.nextBoolean() ? "t" + words++ : "";
        if (!expected.get(place).remove(word)) {
            return;
        }
        edit(page -> {
            int at = FlatText.of(page.text().collaborative().contents()).substring(0, page.text().getLength())
                    .indexOf(word);
            page.text().removeText(at, at + word.length());
            if (!added.isEmpty()) {
                page.text().insertText(at, added);
                expected.get(place).add(added);
            }
        });
    }

    /* Decides on one of so many pending changes. */
    private void decide(Random random, int oneOf) {
        for (Change change : List.copyOf(pending.keySet())) {
            if (random.nextInt(oneOf) > 0) {
                continue;
            }
            boolean accepts = random.nextBoolean();
            Set<String> removed = pending.remove(change);
            edit(page -> {
                List<String> ids = Suggestions.list(page.text()).stream()
                        .filter(each -> each.author().name().equals(change.author)
                                && each.inserted().strip().equals(change.added)
                                && (!change.added.isEmpty() || each.deleted().equals(original(change.place))))
                        .map(Suggestion::id).toList();
                int decided = accepts ? Suggestions.accept(page.text(), ids) : Suggestions.decline(page.text(), ids);
                assertThat(decided).as("%s: %s", id, change).isBetween(change.added.isEmpty() ? 0 : 1, 1);
            });
            if (accepts) {
                expected.get(change.place).removeAll(removed);
                expected.get(change.place).addAll(wordsOf(change.added));
            }
        }
        check();
    }

    private static List<String> wordsOf(String text) {
        return WORDS.matcher(text).results().map(MatchResult::group).toList();
    }

    private void check() {
        Set<String> all = expected.stream().flatMap(Set::stream).collect(Collectors.toCollection(HashSet::new));
        assertThat(wordsOf(declined())).as(id).containsExactlyInAnyOrderElementsOf(all);
        pending.keySet().forEach(change -> all.addAll(wordsOf(change.added)));
        pending.values().forEach(all::removeAll);
        assertThat(wordsOf(accepted())).as(id).containsExactlyInAnyOrderElementsOf(all);
    }
}
