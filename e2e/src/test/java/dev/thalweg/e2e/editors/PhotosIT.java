package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.EditorPages;
import dev.thalweg.e2e.support.StaticServer;
import dev.thalweg.e2e.support.TestBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code cleanImage} with the files of real encoders. The cases are in {@code photos.page.mjs}. */
@Tag("interop")
class PhotosIT {
    @RegisterExtension
    final TestBrowser browser = new TestBrowser();

    @Test
    void noPhotoKeepsItsLocation() throws IOException {
        Map<String, String> files = new HashMap<>();
        try (Stream<Path> all = Files.list(Path.of(System.getProperty("thalweg.root"), "e2e/editors/photos"))) {
            for (Path file : all.toList()) {
                files.put(file.getFileName().toString(), Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
            }
        }
        try (StaticServer pages = EditorPages.serve("photos")) {
            Page page = browser.visit(pages.address("/photos.html"), new Browser.NewContextOptions());
            assertThat(page.evaluate("""
                    async (files) => {
                        window.files = files;
                        let failures = "";
                        for (const [name, run] of Object.entries(cases)) {
                            await run().catch((error) => (failures += `${name}: ${error}\\n`));
                        }
                        return failures;
                    }""", files)).isEqualTo("");
        }
    }
}
