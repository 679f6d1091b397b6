package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Exports, imports and revisions of random contents. */
class RandomRevisionsTest {
    private static final int CASES = Integer.getInteger("thalweg.cases", 600) / 20;
    private static final int BLOCKS = 5;

    private static void forSeeds(BiConsumer<Replicas, RandomDocuments> test) {
        for (int seed = 0; seed < CASES; seed++) {
            try {
                test.accept(Replicas.of(Replicas.Kind.values()[seed % 2]),
                        new RandomDocuments(new Random(seed * 7919L)));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static String export(Format format, CollaborativeText text) {
        return format == Format.HTML ? RichTexts.toHtml(text) : RichTexts.toMarkdown(text);
    }

    private static String export(Format format, List<TextEdit> contents) {
        return format.write(BlockReader.read(contents));
    }

    private static void set(Format format, CollaborativeText text, String input) {
        if (format == Format.HTML) {
            RichTexts.setHtml(text, input);
        } else {
            RichTexts.setMarkdown(text, input);
        }
    }

    /* The blocks with their containers and visible characters. Markdown makes the first row of a table its header. */
    private static String outline(Format format, List<Block> blocks, boolean blanks) {
        StringBuilder outline = new StringBuilder();
        List<Container> previous = List.of();
        for (Block block : (blanks ? format : Format.MARKDOWN).expressible(blocks)) {
            int shared = Container.shared(previous, block.path);
            if (block.isBlank() && !block.path.isEmpty() && block.path.getLast().kind == Container.Kind.ITEM
                    && blocks.stream().anyMatch(other -> other.path.equals(block.path)
                            && BlockMatch.text(other, format).startsWith(Schema.MARKER + ":"))) {
                // An image that is alone in its paragraph becomes a block, with which an item cannot begin.
                continue;
            }
            outline.append("  ".repeat(shared)).append(block.path.subList(shared, block.path.size()).stream()
                    .map(container -> container.kind == Container.Kind.CELL
                            ? "cell" + container.span("colspan") + container.span("rowspan") : container.type())
                    .collect(Collectors.joining(" "))).append(' ').append(block.type.replace("image", "paragraph"))
                    .append(' ').append(BlockMatch.text(block, format)).append('\n');
            previous = block.path;
        }
        return outline.isEmpty() ? " paragraph \n" : outline.toString();
    }

    /* Each visible character with its marks. */
    private static List<String> formatting(Format format, List<Block> blocks) {
        return blocks.stream().filter(block -> !block.isCode()).flatMap(block -> block.shownRuns().stream())
                .filter(run -> !run.embed().equals("image")).flatMap(run -> {
                    String marks = Schema.MARKS.stream().filter(format::expresses).filter(run.marks()::has)
                            .collect(Collectors.joining(" "))
                            + Attributes.string(Attributes.object(run.marks(), "link"), "href", "");
                    return (run.isMarker() ? run.label() : run.text()).codePoints()
                            .filter(point -> !Block.isSpace(point))
                            .mapToObj(point -> Character.toString(point) + marks);
                }).toList();
    }

    private static void assertShows(Format format, CollaborativeText text, List<TextEdit> expected, String what) {
        List<Block> actual = BlockReader.read(text.contents());
        // Empty unknown blocks are not exported, and an item may then get an empty paragraph in their place.
        boolean blanks = Stream.concat(actual.stream(), BlockReader.read(expected).stream())
                .noneMatch(block -> block.isBlank() && block.hasUnknownContent());
        assertThat(outline(format, actual, blanks)).as("%s", what)
                .isEqualTo(outline(format, BlockReader.read(expected), blanks));
        assertThat(formatting(format, actual)).as(what).isEqualTo(formatting(format, BlockReader.read(expected)));
    }

    @ParameterizedTest
    @EnumSource
    void anExportRestoresTheTextAndChangesNothing(Format format) {
        forSeeds((replicas, documents) -> {
            List<TextEdit> contents = documents.contents(BLOCKS);
            String exported = export(format, contents);
            set(format, replicas.backend(), exported);
            replicas.exchange();
            assertShows(format, replicas.user(), contents, exported);
            assertThat(export(format, replicas.user()).replace("<p></p>\n", "")).isEqualTo(
                    format.write(format.read(exported, InputLimits.STANDARD)).replace("<p></p>\n", ""));

            CollaborativeText source = Replicas.newText();
            source.apply(contents);
            List<TextEdit> edits = Replicas.record(source);
            set(format, source, exported);
            assertThat(edits).as("%s%s", exported, contents).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void aRevisionGivesItsText(Format format) {
        forSeeds((replicas, documents) -> {
            List<TextEdit> contents = documents.contents(BLOCKS);
            replicas.backend().apply(contents);
            for (int round = 0; round < 2; round++) {
                String before = export(format, replicas.backend());
                List<TextEdit> stored = replicas.backend().contents();
                contents = documents.changed(contents);
                String after = export(format, contents);
                set(format, replicas.backend(), after);
                replicas.exchange();
                assertShows(format, replicas.user(), contents, stored + "\n" + before + "=====\n" + after);
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void typingSurvivesAConcurrentOrLaterRevision(Format format) {
        Random random = new Random(1);
        forSeeds((replicas, documents) -> {
            List<TextEdit> contents = documents.contents(BLOCKS);
            replicas.backend().apply(contents);
            replicas.exchange();
            String original = export(format, contents);
            String revised = export(format, documents.changed(contents));
            String characters = Replicas.characters(replicas.user());
            int position = characters.offsetByCodePoints(0,
                    random.nextInt(characters.codePointCount(0, characters.length()) + 1));
            replicas.user().apply(List.of(new TextEdit.Retain(position), new TextEdit.Insert("Q")));
            if (random.nextBoolean()) {
                replicas.exchange();
            }
            if (format == Format.HTML) {
                RichTexts.setHtml(replicas.backend(), original, revised);
            } else {
                RichTexts.setMarkdown(replicas.backend(), original, revised);
            }
            replicas.exchange();
            assertThat(RichTexts.toPlainText(replicas.user())).as(original + "=====\n" + revised).containsOnlyOnce("Q");
        });
    }
}
