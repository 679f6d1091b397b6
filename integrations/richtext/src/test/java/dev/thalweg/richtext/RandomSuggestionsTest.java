package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random revisions of random contents, as suggestions and beside them. */
@Tag("slow")
class RandomSuggestionsTest {
    private static final int SEED = Integer.getInteger("thalweg.fuzz.seed", 0);
    private static final int CASES = Integer.getInteger("thalweg.cases", 600) / 20;
    private static final List<Author> AUTHORS = List.of(new Author("ada", "Ada"), new Author("bob", "Bob"));

    /** A text with random contents. */
    private static final class Case {
        final Random random;
        final RandomDocuments documents;
        final Replicas.Strings strings = Replicas.strings();
        final SharedString string = strings.backend();
        final CollaborativeText text = string.collaborative();
        final List<TextEdit> original;

        Case(int seed) {
            random = new Random(seed * 7919L);
            documents = new RandomDocuments(random);
            text.apply(documents.contents(5));
            original = text.contents();
        }

        /* Returns an edit that can be applied to several texts. */
        Consumer<CollaborativeText> revision(List<TextEdit> contents) {
            Format format = Format.values()[random.nextInt(Format.values().length)];
            String revised = format.write(
                    BlockReader.read(new Schema(Set.of(), format == Format.JSON), documents.changed(contents)));
            if (random.nextInt(5) == 0) {
                return target -> append(target, format == Format.MARKDOWN ? revised : "- **oak** [elm](/e)\n\n# Fir");
            }
            RichTextFormat api = switch (format) {
                case HTML -> RichTextFormat.HTML;
                case MARKDOWN -> RichTextFormat.MARKDOWN;
                case JSON -> RichTextFormat.JSON;
            };
            return target -> assertThat(api.set(target, revised)).isEmpty();
        }

        void suggest() {
            revision(base()).accept(Suggestions.by(AUTHORS.get(random.nextInt(2)), string));
        }

        List<TextEdit> base() {
            return SuggestionKeys.base(text.contents());
        }

        List<String> ids() {
            return Suggestions.list(string).stream().map(Suggestion::id).toList();
        }

        void decideInRandomOrder(boolean accept) {
            List<String> ids = new ArrayList<>(ids());
            Collections.shuffle(ids, random);
            while (!ids.isEmpty()) {
                List<String> some = ids.subList(0, 1 + random.nextInt(ids.size()));
                int unused = accept ? Suggestions.accept(string, some) : Suggestions.decline(string, some);
                some.clear();
            }
            strings.collaborative().exchange();
        }
    }

    private static void append(CollaborativeText text, String markdown) {
        MarkdownAppender appender = RichTexts.append(text, markdown.length() % 2 == 0 ? text.length() : 0);
        for (int i = 0; i < markdown.length(); i += 7) {
            appender.write(markdown.substring(i, Math.min(markdown.length(), i + 7)));
        }
        assertThat(appender.finish()).isEmpty();
    }

    private static void forSeeds(Consumer<Case> test) {
        for (int seed = SEED; seed < SEED + CASES; seed++) {
            try {
                test.accept(new Case(seed));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static CollaborativeText copy(List<TextEdit> contents) {
        CollaborativeText copy = Replicas.strings().backend().collaborative();
        copy.apply(contents);
        return copy;
    }

    /* New tables get random ids, so the stored attributes may differ. */
    private static void assertSame(CollaborativeText actual, CollaborativeText expected) {
        assertThat(SuggestionKeys.base(actual.contents()).stream().map(edit -> ((TextEdit.Insert) edit).text())
                .collect(Collectors.joining())).isEqualTo(Replicas.characters(expected));
        assertThat(RandomDocuments.parse(RichTextFormat.JSON.export(actual)))
                .isEqualTo(RandomDocuments.parse(RichTextFormat.JSON.export(expected)));
    }

    @Test
    void acceptingEverythingEqualsTheDirectEdits() {
        forSeeds(test -> {
            CollaborativeText direct = copy(test.original);
            CollaborativeText view = Suggestions.by(AUTHORS.getFirst(), test.string);
            for (int round = 0; round < 3; round++) {
                Consumer<CollaborativeText> revision = test.revision(direct.contents());
                revision.accept(direct);
                revision.accept(view);
                assertSame(view, direct);
                assertThat(test.base()).isEqualTo(test.original);
            }
            List<TextEdit> shown = view.contents();
            test.decideInRandomOrder(true);
            assertThat(test.text.contents()).isEqualTo(shown);
        });
    }

    @Test
    void theAcceptedViewShowsTheResultOfAcceptingEverything() {
        forSeeds(test -> {
            for (int round = 0; round < 3; round++) {
                test.suggest();
            }
            List<TextEdit> shown = Suggestions.accepted(test.string).contents();
            test.decideInRandomOrder(true);
            assertThat(test.text.contents()).isEqualTo(shown);
        });
    }

    @Test
    void decliningEverythingGivesTheOriginal() {
        forSeeds(test -> {
            for (int round = 0; round < 4; round++) {
                test.suggest();
                assertThat(test.base()).isEqualTo(test.original);
            }
            assertThat(Suggestions.toHtml(test.string)).doesNotContain("$");
            test.decideInRandomOrder(false);
            assertThat(test.text.contents()).isEqualTo(test.original);
        });
    }

    @Test
    void theLastRevisionCanBeAcceptedWhateverElseIsPending() {
        forSeeds(test -> {
            test.suggest();
            test.suggest();
            List<String> others = test.ids();
            CollaborativeText direct = copy(test.original);
            Consumer<CollaborativeText> revision = test.revision(test.original);
            revision.accept(direct);
            revision.accept(Suggestions.by(new Author("eve", "Eve"), test.string));
            assertThat(test.ids()).containsAll(others);
            assertThat(Suggestions.decline(test.string, others)).isEqualTo(others.size());
            test.decideInRandomOrder(true);
            assertSame(test.text, direct);
        });
    }

    @Test
    void aDirectEditChangesTheBaseAndKeepsSuggestedInsertions() {
        forSeeds(test -> {
            test.suggest();
            test.suggest();
            List<String> inserted = insertions(test.string);
            CollaborativeText direct = copy(test.original);
            Consumer<CollaborativeText> revision = test.revision(test.original);
            revision.accept(direct);
            revision.accept(test.text);
            assertSame(test.text, direct);
            assertThat(insertions(test.string)).containsExactlyInAnyOrderElementsOf(inserted);
        });
    }

    private static List<String> insertions(SharedString text) {
        return Suggestions.list(text).stream().map(Suggestion::inserted).filter(each -> !each.isEmpty()).toList();
    }
}
