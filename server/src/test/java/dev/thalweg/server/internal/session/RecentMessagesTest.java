package dev.thalweg.server.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreWrite;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentMessagesTest {
    private static final DocumentKey A = new DocumentKey("tenant", "a");
    private static final DocumentKey B = new DocumentKey("tenant", "b");

    private static void write(RecentMessages recent, DocumentKey document, int number) {
        recent.written(List.of(new StoreWrite.Append(document,
                List.of(new LoggedMessage(number, false, "1234567890")), null, null)));
    }

    private static List<Integer> after(RecentMessages recent, DocumentKey document, int after) {
        return recent.after(document, after, 99, 99, 999).stream().map(LoggedMessage::sequenceNumber).toList();
    }

    @Test
    void returnsOnlyCompleteRanges() {
        RecentMessages recent = new RecentMessages(3, 1000);
        for (int number = 5; number <= 9; number++) {
            write(recent, A, number);
        }
        assertThat(after(recent, A, 6)).containsExactly(7, 8, 9);
        assertThat(after(recent, A, 7)).containsExactly(8, 9);
        assertThat(after(recent, A, 5)).isEmpty();
        assertThat(after(recent, A, 9)).isEmpty();
        assertThat(recent.after(A, 6, 9, 1, 999)).hasSize(1);
        assertThat(recent.after(A, 6, 99, 99, 20)).hasSize(2);
        assertThat(recent.after(A, 6, 99, 99, 5)).hasSize(1);
        write(recent, A, 20);
        assertThat(after(recent, A, 8)).isEmpty();
        recent.unloaded(A);
        assertThat(after(recent, A, 19)).isEmpty();
    }

    @Test
    void forgetsTheDocumentThatWasUnusedForLongest() {
        RecentMessages recent = new RecentMessages(100, 30);
        write(recent, A, 1);
        write(recent, B, 1);
        write(recent, B, 2);
        assertThat(after(recent, A, 0)).containsExactly(1);
        write(recent, A, 2);
        assertThat(after(recent, B, 0)).isEmpty();
        assertThat(after(recent, A, 0)).containsExactly(1, 2);
    }
}
