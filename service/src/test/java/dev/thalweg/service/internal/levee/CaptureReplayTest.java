package dev.thalweg.service.internal.levee;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays recorded traffic of Levee's client. */
class CaptureReplayTest {
    private static LeveeService service;
    private static String session;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        service = new LeveeService(folder, List.of("other"));
        session = service.member("alice", "Alice");
    }

    @AfterAll
    static void stop() throws Exception {
        service.close();
    }

    private static void replay(int missed, String... captures) throws Exception {
        try (RecordedSession replay = new RecordedSession(service, session)) {
            for (String capture : captures) {
                replay.run(Capture.read(capture), missed);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ack-lost", "by-hand", "create-attach", "load-edit", "load-unknown", "msgpack",
        "nack-bad-request", "nack-scope", "nack-throttled", "read-only", "read-only-refused", "reconnect-pending",
        "signals", "socket-cut", "token-renewal"})
    void respondsAsTheClientExpects(String capture) throws Exception {
        replay(0, capture);
    }

    @Test
    void sendsMissedOperationsAgain() throws Exception {
        replay(1, "missed-op");
    }

    @Test
    void acceptsSummariesFromWhichClientsLoad() throws Exception {
        replay(0, "summary", "load-after-summary");
    }
}
