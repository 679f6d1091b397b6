package dev.thalweg.e2e.editors;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Threads on the controls of {@code useField} and {@code thalwegField}. */
@Tag("interop")
class FieldThreadsIT extends OrderForms {
    @Test
    void controlsAreOfferedAndMarkedWithoutTheFocus() throws IOException {
        Page page = open("field-threads", "Ada", Scopes.ALL);
        for (String label : List.of("saw · Article", "Count", "Title")) {
            page.locator(".thalweg-thread-tools").getByText("Add comment").click();
            page.getByLabel("Comment on").selectOption(label);
            page.locator("thalweg-threads textarea").pressSequentially("Why?\n");
        }
        Locator marked = page.locator(":is(.MuiTextField-root, #vue label, #angular input)[data-thalweg-threads='1']");
        assertThat(marked).hasCount(3);

        // The same components show another row, and then the first again.
        page.evaluate("show(1)");
        assertThat(marked).hasCount(1);
        page.evaluate("show(0)");
        assertThat(marked).hasCount(3);
        page.getByLabel("Article").click();
        assertThat(page.locator(".thalweg-thread[aria-current]")).containsText("saw · Article");
    }
}
