package dev.thalweg.e2e.editors;

import dev.thalweg.e2e.support.EditorPages;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the history says about rebuilds, previews and failed restores. */
@Tag("interop")
class HistoryWordingIT {
    @Test
    void itIsWordedForUsers() throws IOException {
        EditorPages.runInNode("history-wording");
    }

    @Test
    void aPreviewNamesAllThatWillChange() throws IOException {
        EditorPages.runInNode("history-previews");
    }
}
