package dev.thalweg.e2e.editors;

import dev.thalweg.e2e.support.EditorPages;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How threads follow their words in JavaScript: the examples that Java shares, and the work for many threads. */
@Tag("interop")
@Tag("gate")
class FollowedThreadsIT {
    @Test
    void inNode() throws IOException {
        EditorPages.runInNode("comments-following");
    }
}
