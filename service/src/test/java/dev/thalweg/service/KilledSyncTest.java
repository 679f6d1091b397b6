package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients with and without binary messages edit one text, and the service is killed while they type. */
@Tag("processes")
class KilledSyncTest {
    @TempDir
    Path folder;

    private ServiceProcess start() throws Exception {
        return ServiceProcess.start(Map.of(), "--port", "0", "--data", folder.toString(), "--tenant",
                "tinylicious:12345");
    }

    @Test
    void everyEditThatWasAcknowledgedOrShownIsStored() throws Exception {
        Map<String, Integer> promised = new HashMap<>();
        try (ServiceProcess service = start();
                Typist ada = new Typist("ada", service.address(), "log", true);
                Typist bob = new Typist("bob", service.address(), "log", true);
                Typist cy = new Typist("cy", service.address(), "log", false)) {
            List<Typist> typists = List.of(ada, bob, cy);
            Typist.typeTogether(typists);
            long end = System.nanoTime() + Typist.LIMIT.toNanos();
            while (ada.call(() -> ada.session.acknowledgedEvents("ada")) < 200 && System.nanoTime() < end) {
                for (Typist typist : typists) {
                    typist.type("x");
                }
            }
            service.process().kill();
            // They are closed before the restart, so that they cannot send anything again.
            for (Typist typist : typists) {
                for (String agent : List.of("ada", "bob", "cy")) {
                    promised.merge(agent, typist.call(() -> typist.session.acknowledgedEvents(agent)), Math::max);
                }
            }
        }
        assertThat(promised.get("ada")).isGreaterThanOrEqualTo(200);
        try (ServiceProcess service = start(); Typist reader = new Typist("dee", service.address(), "log", true)) {
            Map<String, Integer> stored = reader.call(reader.text::versionVector);
            promised.forEach((agent, events) -> assertThat(stored.get(agent)).as(agent).isGreaterThanOrEqualTo(events));
        }
    }
}
