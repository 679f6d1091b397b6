package dev.thalweg.bench.replica;

import dev.thalweg.bench.Rounds;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.word.WordFiles;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.TextEdit;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench word}: the time to import, export and review Word files, compared with pandoc, and to redline them. */
@Command(name = "word", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Imports, exports and reviews Word files with ten tracked changes on each page. Needs pandoc."})
public final class WordBenchmark implements Callable<Integer> {
    private static final DocumentType<SharedString> TYPE = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE));
    private static final Author REVIEWER = new Author("reviewer", "Reviewer");
    private static final int CHANGES_PER_PAGE = 10;

    @Option(names = "--pages", defaultValue = "30,300", split = ",", description = "The sizes of the files (${DEFAULT-VALUE}).")
    private int[] sizes = {};

    @Option(names = "--rounds", defaultValue = "3", description = "Measured rounds, after one to warm up (${DEFAULT-VALUE}).")
    private int rounds;

    @Override
    public Integer call() throws Exception {
        Rounds.check(rounds, null);
        System.out.println("Heap: " + (Runtime.getRuntime().maxMemory() >> 20) + " MB\n");
        System.out.println("| pages | `create`, s | pandoc reads, s | `export`, s | pandoc writes, s | `review`, s |");
        System.out.println("|--:|--:|--:|--:|--:|--:|");
        Path file = Files.createTempFile("word", ".docx");
        Path json = Files.createTempFile("word", ".json");
        try {
            for (int pages : sizes) {
                List<double[]> measured = new ArrayList<>();
                for (int round = 0; round <= rounds; round++) {
                    measured.add(round(pages, file, json));
                }
                measured.removeFirst();
                System.out.println(IntStream.range(0, measured.getFirst().length)
                        .mapToObj(i -> String.format(Locale.ROOT, "%.2f", Rounds.median(measured, times -> times[i])))
                        .collect(Collectors.joining(" | ", "| " + pages + " | ", " |")));
            }
        } finally {
            Files.delete(file);
            Files.delete(json);
        }
        System.out.println("\n| pages | `redline` without edits, s | one edit on each page, s |");
        System.out.println("|--:|--:|--:|");
        for (int pages : sizes) {
            System.out.println("| " + pages + redlines(pages) + " |");
        }
        return 0;
    }

    /* Returns the cells of a row, with the processor time of the whole process. */
    private String redlines(int pages) {
        WordFiles<SharedString> word = WordFiles.of(TYPE, text -> text).withOriginals();
        StringBuilder row = new StringBuilder();
        try (var service = ThalwegClient.inMemory()) {
            ThalwegClient client = service.client("backend");
            try (var document = client
                    .open("sent", TYPE, text -> RichTexts.setMarkdown(text.collaborative(), contract(pages))).join()) {
                document.synced().join();
            }
            word.create(client, "theirs", word.export(client, "sent").join().bytes()).join();
            for (String words : List.of("no such words", "Section")) {
                try (var document = client.open("theirs", TYPE).join()) {
                    document.edit(text -> insertBefore(text, words));
                    document.synced().join();
                }
                List<double[]> measured = new ArrayList<>();
                for (int round = 0; round <= rounds; round++) {
                    long start = processorTime();
                    word.redline(client, "theirs", REVIEWER).join();
                    measured.add(new double[] {(processorTime() - start) / 1e9});
                }
                measured.removeFirst();
                row.append(String.format(Locale.ROOT, " | %.2f", Rounds.median(measured, times -> times[0])));
            }
        }
        return row.toString();
    }

    private static void insertBefore(SharedString text, String words) {
        String all = text.collaborative().contents().stream().map(edit -> ((TextEdit.Insert) edit).text())
                .collect(Collectors.joining());
        for (int at = all.lastIndexOf(words); at > 0; at = all.lastIndexOf(words, at - 1)) {
            text.insertText(at, "about ");
        }
    }

    private static long processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    private static double[] round(int pages, Path file, Path json) throws Exception {
        WordFiles<SharedString> word = WordFiles.of(TYPE, text -> text);
        try (EmbeddedService service = EmbeddedService.builder().inMemory().port(0)
                .tenant("bench", UUID.randomUUID().toString()).start()) {
            ThalwegClient client = service.client("backend");
            byte[] returned;
            try (var document = client
                    .open("sent", TYPE, text -> RichTexts.setMarkdown(text.collaborative(), contract(pages))).join()) {
                returned = reviewed(word.export(client, "sent").join().bytes());
                document.edit(text -> text.insertText(1, "New: "));
                document.synced().join();
            }
            Files.write(file, returned);
            return new double[] {seconds(() -> word.create(client, "imported", returned).join()),
                seconds(() -> pandoc(file, json)), seconds(() -> word.export(client, "imported").join()),
                seconds(() -> pandoc(json, file)), seconds(() -> {
                    int found = word.review(client, "sent", returned, REVIEWER).join().suggestions();
                    if (found != pages * CHANGES_PER_PAGE) {
                        throw new IllegalStateException("the review has found " + found + " changes");
                    }
                })};
        }
    }

    /* A page has a heading, seven paragraphs and three items, with about 2,900 characters. */
    private static String contract(int pages) {
        Random random = new Random(pages);
        List<String> words = List
                .of("the tenant shall keep all rooms in good order and give notice of any damage".split(" ", -1));
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < pages * CHANGES_PER_PAGE; i++) {
            text.append(i % CHANGES_PER_PAGE == 0 ? "## Section " + i / CHANGES_PER_PAGE + "\n\n" : "")
                    .append(i % CHANGES_PER_PAGE < 7 ? "" : "- ").append("**Clause ").append(i).append("**");
            random.ints(52, 0, words.size()).forEach(index -> text.append(' ').append(words.get(index)));
            text.append(" within thirty days.\n\n");
        }
        return text.toString();
    }

    private static byte[] reviewed(byte[] export) throws IOException {
        String change = """
                </w:t></w:r><w:del %1$s><w:r><w:delText>thirty</w:delText></w:r></w:del>\
                <w:ins %1$s><w:r><w:t>ten</w:t></w:r></w:ins><w:r><w:t xml:space="preserve">"""
                .formatted("w:id=\"1\" w:author=\"Reviewer\" w:date=\"2026-03-02T10:15:00Z\"");
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (var in = new ZipInputStream(new ByteArrayInputStream(export)); var out = new ZipOutputStream(file)) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                out.putNextEntry(new ZipEntry(entry.getName()));
                out.write(new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("thirty", change)
                        .getBytes(StandardCharsets.UTF_8));
            }
        }
        return file.toByteArray();
    }

    private static void pandoc(Path from, Path to) {
        try {
            int status = new ProcessBuilder("pandoc", "--track-changes=all", from.toString(), "-o", to.toString())
                    .inheritIO()
                    .start().onExit().join().exitValue();
            if (status != 0) {
                throw new IllegalStateException("pandoc has ended with the status " + status);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static double seconds(Runnable task) {
        long start = System.nanoTime();
        task.run();
        return (System.nanoTime() - start) / 1e9;
    }
}
