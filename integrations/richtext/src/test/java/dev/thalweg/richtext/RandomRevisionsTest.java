package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Exports, imports and revisions of random contents. */
class RandomRevisionsTest {
    private static final int SEED = Integer.getInteger("thalweg.fuzz.seed", 0);
    private static final int CASES = Integer.getInteger("thalweg.cases", 600) / 20;
    private static final int BLOCKS = 5;

    private static void forSeeds(BiConsumer<Replicas, RandomDocuments> test) {
        for (int seed = SEED; seed < SEED + CASES; seed++) {
            try {
                test.accept(Replicas.of(Replicas.Kind.values()[seed % 2]),
                        new RandomDocuments(new Random(seed * 7919L)));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static RichTextFormat api(Format format) {
        return switch (format) {
            case HTML -> RichTextFormat.HTML;
            case MARKDOWN -> RichTextFormat.MARKDOWN;
            case JSON -> RichTextFormat.JSON;
        };
    }

    private static Schema schema(Format format) {
        return new Schema(Set.of(), format == Format.JSON);
    }

    private static String export(Format format, CollaborativeText text) {
        return api(format).export(text);
    }

    private static String export(Format format, List<TextEdit> contents) {
        return format.write(BlockReader.read(schema(format), contents));
    }

    private static void set(Format format, CollaborativeText text, String input) {
        assertThat(api(format).set(text, input)).as(input).isEmpty();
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
                            ? "cell" + container.span("colspan") + container.span("rowspan")
                            : container.type() + container.attributes().has("checked"))
                    .collect(Collectors.joining(" "))).append(' ').append(block.type.replace("image", "paragraph"))
                    .append(' ').append(BlockMatch.text(block, format)).append('\n');
            previous = block.path;
        }
        return outline.isEmpty() ? " paragraph \n" : outline.toString();
    }

    /* Each visible character with its marks. */
    private static List<String> formatting(Format format, List<Block> blocks) {
        return blocks.stream().filter(block -> !block.isCode()).flatMap(block -> block.shownRuns().stream())
                .filter(run -> !run.isMarker() || run.embed().equals("mention")).flatMap(run -> {
                    String marks = Schema.MARKS.stream().filter(format::expresses).filter(run.marks()::has)
                            .collect(Collectors.joining(" "))
                            + Attributes.string(Attributes.object(run.marks(), "link"), "href", "");
                    return (run.isMarker() ? run.label() : run.text()).codePoints()
                            .filter(point -> !Block.isSpace(point))
                            .mapToObj(point -> Character.toString(point) + marks);
                }).toList();
    }

    private static void assertShows(Format format, CollaborativeText text, List<TextEdit> expected, String what) {
        if (format == Format.JSON) {
            assertThat(RandomDocuments.parse(export(format, text))).as("%s", what)
                    .isEqualTo(RandomDocuments.parse(export(format, expected)));
            return;
        }
        List<Block> actual = BlockReader.read(schema(format), text.contents());
        // Empty unknown blocks are not exported, and an item may then get an empty paragraph in their place.
        boolean blanks = Stream.concat(actual.stream(), BlockReader.read(schema(format), expected).stream())
                .noneMatch(block -> block.isBlank() && block.hasUnknownContent());
        assertThat(outline(format, actual, blanks)).as("%s", what)
                .isEqualTo(outline(format, BlockReader.read(schema(format), expected), blanks));
        assertThat(formatting(format, actual)).as(what)
                .isEqualTo(formatting(format, BlockReader.read(schema(format), expected)));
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
                    format.write(format.read(exported, new Input(schema(format), InputLimits.STANDARD)))
                            .replace("<p></p>\n", ""));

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
            api(format).set(replicas.backend(), original, revised);
            replicas.exchange();
            assertThat(RichTexts.toPlainText(replicas.user())).as(original + "=====\n" + revised).containsOnlyOnce("Q");
        });
    }
}
