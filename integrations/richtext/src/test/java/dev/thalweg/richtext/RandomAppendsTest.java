package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** Appending random Markdown in random chunks, compared with writing it at once. */
class RandomAppendsTest {
    private static final int CASES = Integer.getInteger("thalweg.cases", 600) / 50;
    private static final RichTextNode EMPTY = RichTexts.read(Replicas.newText());
    /* The user types only this, and no Markdown has it. */
    private static final String TYPED = "Ω";
    private static final List<String> LINES = List.of("", "", "", "", "reed **and** sedge", "a `b` 🌊🌾 ~~c~~  ",
            "*open",
            "shut* www.example.org", "# Title", "===", "---", "- item", "- item", "- [x] done", "  - inner", "  more",
            "+ other", "3. third", "4. fourth", "> quote", "> - both", "```", "```sh", "    indented", "| a | b |",
            "|---|:-:|", "| 1 | *2* |", "| a | b |\n|-|-|\n| 1 |\n| 2 | 3 |\n| 4 |", "```\none\n\ntwo\nthree",
            "- a\n- b\n- c", "![alt](/i.png)", "[link](/to) &amp; \\*");
    /* These can change what precedes them. */
    private static final List<String> DISTANT = List.of("[ref] and[^n]", "- [ref]", "[ref]: /far", "[^n]: note",
            "<details>", "</details>", "<b>", "<!--", "-->", "key: value");

    private static void forSeeds(BiConsumer<Replicas, Random> test) {
        for (int seed = 0; seed < CASES; seed++) {
            try {
                test.accept(Replicas.of(Replicas.Kind.values()[seed % 2]), new Random(seed * 7919L));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static String lines(Random random, boolean distant) {
        StringBuilder markdown = new StringBuilder();
        String end = random.nextInt(5) == 0 ? "\r\n" : "\n";
        for (int count = 1 + random.nextInt(20); count > 0; count--) {
            List<String> choice = distant && random.nextInt(4) == 0 ? DISTANT : LINES;
            markdown.append(choice.get(random.nextInt(choice.size()))).append(end);
        }
        return markdown.substring(0, markdown.length() - random.nextInt(2));
    }

    private static String anyMarkdown(Random random) {
        return random.nextInt(3) > 0 ? lines(random, true)
                : Format.MARKDOWN.write(BlockReader.read(Schema.STANDARD, new RandomDocuments(random).contents(4)));
    }

    private static List<String> chunks(Random random, String markdown) {
        List<String> chunks = new ArrayList<>();
        int longest = 2 + random.nextInt(24);
        for (int from = 0, to; from < markdown.length(); from = to) {
            to = Math.min(markdown.length(), from + 1 + random.nextInt(longest));
            chunks.add(markdown.substring(from, to));
        }
        return chunks;
    }

    private static List<RichTextNode> atOnce(String markdown) {
        CollaborativeText text = Replicas.newText();
        RichTextFormat.MARKDOWN.set(text, markdown);
        return blocks(text);
    }

    /* An empty text shows one empty paragraph. */
    private static List<RichTextNode> blocks(CollaborativeText text) {
        RichTextNode tree = RichTexts.read(text);
        return tree.equals(EMPTY) ? List.of() : tree.content();
    }

    @Test
    void eachChunkGivesWhatTheMarkdownSoFarGives() {
        forSeeds((replicas, random) -> {
            MarkdownAppender appender = RichTexts.append(replicas.backend());
            String markdown = "";
            for (String chunk : chunks(random, lines(random, false))) {
                appender.write(chunk);
                markdown += chunk;
                String complete = markdown.replaceFirst("[\\uD800-\\uDBFF]\\z", "");
                assertThat(blocks(replicas.backend())).as("%s", markdown).isEqualTo(atOnce(complete));
            }
            replicas.exchange();
        });
    }

    @Test
    void typingAnywhereChangesNothingElse() {
        forSeeds((replicas, random) -> {
            String before = "- before\n";
            String after = "1. after\n";
            RichTexts.setMarkdown(replicas.backend(), before + "\n" + after);
            replicas.exchange();
            // Text that is typed between two blocks before the first chunk would get delimiters, and count as a block.
            String first = random.nextInt(4) > 0 ? "First\n\n" : "";
            String markdown = first + anyMarkdown(random);
            MarkdownAppender appender = RichTexts.append(replicas.backend(), 3);
            appender.write(first);
            int typed = 0;
            for (String chunk : chunks(random, markdown.substring(first.length()))) {
                if (!first.isEmpty() && random.nextInt(3) == 0) {
                    type(random.nextBoolean() ? replicas.user() : replicas.backend(), random);
                    typed++;
                }
                appender.write(chunk);
                if (random.nextInt(3) == 0) {
                    replicas.exchange();
                }
            }
            assertThat(appender.finish()).isEqualTo(RichTextFormat.MARKDOWN.set(Replicas.newText(), markdown));
            replicas.exchange();

            assertThat(RichTexts.toPlainText(replicas.user()).split(TYPED, -1)).as("%s", markdown).hasSize(typed + 1);
            CollaborativeText rest = Replicas.newText();
            rest.apply(replicas.user().contents().stream().map(TextEdit.Insert.class::cast)
                    .<TextEdit>map(part -> new TextEdit.Insert(part.text().replace(TYPED, ""), part.attributes()))
                    .toList());
            List<RichTextNode> expected = new ArrayList<>(atOnce(before));
            expected.addAll(atOnce(markdown));
            expected.addAll(atOnce(after));
            assertThat(blocks(rest)).as("%s", markdown).isEqualTo(expected);
        });
    }

    /* Half of the time directly before or after the appended blocks, or at the end of the last one. */
    private static void type(CollaborativeText text, Random random) {
        String characters = Replicas.characters(text);
        int start = characters.indexOf('\n') + 1;
        int end = characters.lastIndexOf(Schema.MARKER);
        int position = random.nextBoolean() ? List.of(start - 1, start, end - 1, end, end + 1).get(random.nextInt(5))
                : characters.offsetByCodePoints(0, random.nextInt(characters.codePointCount(0, characters.length())));
        text.apply(List.of(new TextEdit.Retain(position), new TextEdit.Insert(TYPED)));
    }
}
