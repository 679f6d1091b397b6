package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that are refused. */
class BadWordFilesTest extends WordFixture {
    private static final byte[] GOOD = TestFiles.file(paragraph("", run("Lease")));

    private void refuses(byte[] file, String cause) {
        assertThatThrownBy(() -> WORD.create(client, id, file).join()).cause()
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause);
        assertThatThrownBy(this::html).hasMessageContaining("no document");
    }

    @Test
    void theErrorNamesTheCause(@TempDir Path folder) throws IOException {
        refuses(new byte[0], "empty");
        refuses("\uCFD0\uE011WordDocument".getBytes(StandardCharsets.UTF_16LE), "such as .doc");
        refuses("\uCFD0\uE011EncryptedPackage".getBytes(StandardCharsets.UTF_16LE), "encrypted");
        refuses(Arrays.copyOf(GOOD, GOOD.length - 30), "truncated");
        refuses(TestFiles.zip(Map.of("content.xml", "<a/>")), "without a Word document");
        refuses(edited(GOOD, "</w:body>", ""), "text/main.xml is not well-formed");
        refuses(TestFiles.file("<w:sdt>".repeat(300) + "</w:sdt>".repeat(300)),
                "levels of elements, and the limit is 256");
        // Reading this one would cause another error.
        Path definitions = Files.writeString(folder.resolve("broken.dtd"), "<!");
        refuses(edited(GOOD, "<w:document", "<!DOCTYPE d SYSTEM '" + definitions.toUri() + "'>$0"), "has a DTD");
    }

    @Test
    @Tag("slow")
    void filesBeyondTheLimitsNeedLittleMemory(@TempDir Path folder) throws IOException {
        Map<String, byte[]> files = new TreeMap<>(Map.of(
                "bytes of XML", TestFiles.file(" ".repeat(64_000_001)),
                "bytes in one tag", TestFiles.file("<w:p a='" + "x".repeat(40_000_000) + "'/>"),
                "elements and attributes", TestFiles.file(paragraph("", "<w:t>x</w:t>".repeat(2_000_000))),
                "characters", TestFiles.file(paragraph("", run("x".repeat(10_000))).repeat(200)),
                "characters, and the limit is 1000000", TestFiles.file(paragraph("", run("x".repeat(60_000_000)))),
                "paragraphs", TestFiles.file("<w:p/>".repeat(1_000_000)),
                "different names",
                TestFiles.file(IntStream.range(0, 9_000).mapToObj(i -> "<a" + i + "/>").collect(Collectors.joining())),
                "entries",
                TestFiles.zip(IntStream.range(0, 10_001).boxed().collect(Collectors.toMap(i -> "e" + i, i -> "")))));
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m", "-cp", System.getProperty("java.class.path"), getClass().getName()));
        for (var file : files.entrySet()) {
            command.add(Files.write(folder.resolve(file.getKey()), file.getValue()).toString());
        }
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(output).isZero();
    }

    /** Expects that each file is refused with its name in the message. */
    public static void main(String[] files) throws IOException {
        BadWordFilesTest test = new BadWordFilesTest();
        try {
            for (String file : files) {
                test.refuses(Files.readAllBytes(Path.of(file)), Path.of(file).getFileName().toString());
            }
        } finally {
            test.stop();
        }
    }
}
