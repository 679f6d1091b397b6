package dev.thalweg.testkit;

import dev.thalweg.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;

/**
 * Records what a test has measured, for the section "What the tests measured" of the demo page. A test calls this after
 * its last assertion, so that a failure records nothing. {@code ./dev release} puts the records into the page.
 */
public final class Evidence {
    private Evidence() {}

    /**
     * Records a figure.
     *
     * @param test the test that measured it; the page links to its source
     * @param what the claim, the same for all subjects of a test
     * @param subject what was measured, empty for the whole test; the page lists all subjects with the same figure in
     *                one row
     * @param measured the number, with its unit
     */
    public static void record(Class<?> test, String what, String subject, String measured) throws IOException {
        Path folder = Repository.root().resolve("tools/testkit-tests/target/proven");
        Files.createDirectories(folder);
        JsonObject note = JsonObject.builder().put("what", what).put("subject", subject)
                .put("measured", measured).put("source", test.getSimpleName())
                .put("href", "proven/" + test.getSimpleName() + ".java.txt").put("date", LocalDate.now().toString())
                .build();
        String name = test.getSimpleName() + (subject.isEmpty() ? "" : "-" + subject.replace(' ', '-'));
        Files.writeString(folder.resolve(name + ".json"), note.toJson() + "\n");
    }
}
