package dev.thalweg.e2e.editors;

import dev.thalweg.e2e.support.EditorPages;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the translations of the elements with the sentences in the sources of the link. */
@Tag("interop")
class LinkReasonsIT {
    @Test
    void eachReasonOfALinkHasATranslation() throws IOException {
        EditorPages.runInNode("link-reasons");
    }
}
