package dev.thalweg.server.internal.session;

import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.internal.Scribe;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of validating a summary.
 *
 * @param answer the message to sequence
 * @param commit the new latest summary, or null when it was rejected
 * @param parent the commit that it follows, or null when it was rejected
 * @param objects to store in addition to the uploaded ones
 */
record SummaryVerdict(Scribe.Answer answer, @Nullable String commit, @Nullable String parent,
        List<GitObject> objects) {
    SummaryVerdict {
        objects = List.copyOf(objects);
    }
}
