package dev.thalweg.server.storage.internal;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.storage.GitCommit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The mark of a summary that only saves clients the joins and leaves before it. Such a summary is no version, and does not
 * move the oldest point that retention keeps or a token may read.
 *
 * @param since          the sequence number of the last summary without this mark. No operation lies between the two
 * @param minimum        the minimum sequence number of that summary
 * @param sequenceNumber that of the marked summary
 */
/* A client chooses the message of its summary, but not the author. So it cannot hide its edits behind this mark. */
public record UneditedSummary(int since, int minimum, int sequenceNumber) {
    private static final String AUTHOR = "Thalweg (no edits)";
    private static final Pattern MESSAGE = Pattern
            .compile("Summary @([0-9]{1,9})\n\nNo edits since: ([0-9]{1,9}):([0-9]{1,9})\n");

    /** Returns the mark of a commit, or null if it has none. */
    public static @Nullable UneditedSummary of(GitCommit commit) {
        Matcher message = commit.author().equals(AUTHOR) ? MESSAGE.matcher(commit.message()) : null;
        return message == null || !message.matches() ? null
                : new UneditedSummary(Integer.parseInt(message.group(2)), Integer.parseInt(message.group(3)),
                        Integer.parseInt(message.group(1)));
    }

    /** Returns whether a commit has a mark. */
    public static boolean marks(GitCommit commit) {
        return of(commit) != null;
    }

    /** Returns the mark for a summary at a sequence number, up to which no operation follows its parent. */
    public static UneditedSummary after(Version parent, int sequenceNumber) {
        UneditedSummary earlier = of(parent.commit());
        return earlier != null ? new UneditedSummary(earlier.since, earlier.minimum, sequenceNumber)
                : new UneditedSummary(parent.sequenceNumber(), parent.state().minimumSequenceNumber(), sequenceNumber);
    }

    /**
     * Returns the id of a commit or of its latest ancestor without a mark, or else that of the oldest one that is left.
     * Blocks.
     */
    public static String skip(DocumentStore store, DocumentKey document, String commit) throws StoreException {
        String found = commit;
        Commits commits = new Commits(store, document, commit);
        for (Commits.Entry entry = commits.next(); entry != null; entry = commits.next()) {
            found = entry.id();
            if (!marks(entry.commit())) {
                break;
            }
        }
        return found;
    }

    /** Returns a summary, or the one that {@link #skip(DocumentStore, DocumentKey, String)} finds for it. Blocks. */
    public static @Nullable Version skip(DocumentStore store, DocumentKey document, @Nullable Version summary)
            throws StoreException, ProtocolException {
        if (summary == null || !marks(summary.commit())) {
            return summary;
        }
        Version last = summary;
        Versions earlier = new Versions(store, document, summary);
        for (Version each = earlier.next(); each != null && marks(last.commit()); each = earlier.next()) {
            last = each;
        }
        return last;
    }

    /** Returns a commit with this mark. */
    public GitCommit addTo(GitCommit commit) {
        return new GitCommit(commit.tree(), commit.parents(), AUTHOR, commit.email(), commit.seconds(),
                "Summary @" + sequenceNumber + "\n\nNo edits since: " + since + ":" + minimum + "\n");
    }
}
