package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.richtext.RandomDocuments;
import dev.thalweg.text.TextEdit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Exports random texts, and reviews the files unchanged, changed and damaged. The id of a document has its seed. */
@Tag("slow")
class WordRandomTest extends WordFixture {
    private static final int CASES = Integer.getInteger("thalweg.word.cases", 40);
    private static final String PROPERTIES = "docProps/custom.xml";

    private Random begin(int seed) {
        id = "seed-" + seed;
        return new Random(seed);
    }

    /* Returns the export of another document as if it were the edited export of this one. */
    private byte[] returned(Runnable otherText) {
        String properties = TestFiles.parts(export()).get(PROPERTIES);
        String own = id;
        id += "-other";
        otherText.run();
        Map<String, String> parts = TestFiles.parts(export());
        id = own;
        parts.put(PROPERTIES, properties);
        return TestFiles.zip(parts);
    }

    @Test
    void anUnchangedFileChangesNothingAndNoFileChangesTheBase() {
        reviewFiles(0, CASES / 4);
    }

    @Tag("deep")
    @Test
    void furtherFilesDoNotChangeTheBase() {
        reviewFiles(CASES / 4, CASES);
    }

    private void reviewFiles(int firstSeed, int end) {
        for (int seed = firstSeed; seed < end; seed++) {
            RandomDocuments documents = new RandomDocuments(begin(seed));
            List<TextEdit> contents = documents.contents(10);
            edit(page -> page.text().collaborative().apply(contents));
            suggest(declined().replace("oak", "**yew**").replace("elm", ""));
            assertThat(review(export())).as(id).isEqualTo(NOTHING);
            byte[] file = returned(() -> edit(page -> page.text().collaborative().apply(documents.changed(contents))));
            write(declined().replace("ash", "*box*"));
            review(file);
            assertThat(review(file).suggestions()).as(id).isZero();
        }
    }

    @Test
    void acceptingAllGivesTheTextOfTheReviewer() {
        for (int seed = 0; seed < 2 * CASES; seed++) {
            Random random = begin(seed);
            List<String> blocks = new ArrayList<>(Stream.generate(() -> block(random)).limit(5).toList());
            String before = String.join("\n\n", blocks);
            for (int i = 0; i < 3; i++) {
                change(blocks, random);
            }
            String after = String.join("\n\n", blocks);
            boolean tracked = seed % 2 == 0;
            List<String> expected = new ArrayList<>();
            write(before);
            review(returned(() -> {
                write(tracked ? before : after);
                suggest(after);
                expected.add(accepted());
            }));
            assertThat(accepted()).as("%s from%n%s", id, before).isEqualTo(expected.getFirst());
        }
    }

    /* A paragraph follows each container, because a file cannot tell where adjacent quotes or lists end. */
    private static String block(Random random) {
        List<String> forms = List.of("w w w w w", "w **w** w w", "## w w", "- w w\n- w\n  - w w\n\nw",
                "1. w w\n2. w\n\nw", "> w w\n\nw",
                "| w | w |\n| - | - |\n| w w | w |\n| w | |\n\nw");
        return Pattern.compile("w").matcher(forms.get(random.nextInt(forms.size())))
                .replaceAll(word -> "w" + random.nextInt(30));
    }

    private static void change(List<String> blocks, Random random) {
        int at = random.nextInt(blocks.size());
        String block = blocks.get(at);
        switch (random.nextInt(7)) {
            case 0 -> blocks.add(at, block(random));
            case 1 -> blocks.remove(at);
            case 2 -> blocks.set(at, block.replaceFirst("w1\\d", "new words"));
            case 3 -> blocks.set(at, block.replaceFirst(" (w2\\d)", " *$1*"));
            case 4 -> blocks.set(at, block.replaceFirst("^(w\\d+) ", "$1\n\n").replaceFirst("\n(- |\\| w|2).*", ""));
            case 5 -> blocks.set(at, block.replaceFirst("\n(- |\\| w|2).*", "$0$0"));
            default -> blocks.set(at, block.replaceFirst("^(## |> |)w", "- w"));
        }
    }

    @Test
    void aDamagedFileIsReadOrRefusedWithItsCause() {
        int refused = 0;
        for (int seed = 0; seed < CASES / 2; seed++) {
            Random random = begin(seed);
            write("Title\n\n" + block(random) + "\n\n" + block(random) + "\n\n" + block(random));
            suggest(declined().replace("w1", "x"));
            edit(page -> page.comments().add(page.text(), "Title", ADA, "Why?"));
            byte[] export = export();
            for (int round = 0; round < 20; round++) {
                byte[] file = damaged(export, random);
                List<String> before = suggestions();
                try {
                    WORD.create(client, id + "-" + round, file).join();
                    review(file);
                } catch (CompletionException e) {
                    assertThat(e.getCause()).as(id).isExactlyInstanceOf(IllegalArgumentException.class)
                            .hasMessageContaining("the file");
                    assertThat(suggestions()).as(id).isEqualTo(before);
                    refused++;
                }
            }
        }
        // More than a quarter of the files are refused. Both outcomes must stay frequent.
        assertThat(refused / (10.0 * CASES)).as("the share of refused files").isBetween(0.24, 0.49);
    }

    private static byte[] damaged(byte[] export, Random random) {
        if (random.nextInt(3) == 0) {
            byte[] file = Arrays.copyOf(export, export.length - random.nextInt(2) * random.nextInt(export.length));
            file[random.nextInt(file.length)] ^= (byte) (1 + random.nextInt(255));
            return file;
        }
        List<String> values = List.of("\"\"", "\"-1\"", "\"0\"", "\"999999999\"", "\"Normal\"");
        Pattern pieces = Pattern.compile(
                "(?<=w:\\w{1,9}=)\"[^\"]*\"|<(w:(?:" + List.of("r", "p", "tc", "tr", "pPr").get(random.nextInt(5))
                        + "))>.*?</\\1>");
        Map<String, String> parts = TestFiles.parts(export);
        parts.replaceAll((name, xml) -> pieces.matcher(xml).replaceAll(piece -> random.nextInt(6) > 0 ? "$0"
                : piece.group(1) == null ? values.get(random.nextInt(values.size()))
                        : "$0".repeat(2 * random.nextInt(2))));
        return TestFiles.zip(parts);
    }
}
