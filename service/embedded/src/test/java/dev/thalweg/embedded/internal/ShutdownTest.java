package dev.thalweg.embedded.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.embedded.internal.Shutdown.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShutdownTest {
    @Test
    void stopsEachPartOnceAndInOrderEvenIfOneFails() {
        List<String> stopped = new ArrayList<>();
        Shutdown shutdown = new Shutdown();
        shutdown.add(Part.ACCOUNTS, () -> stopped.add("accounts"));
        shutdown.add(Part.STORAGE, () -> stopped.add("storage"));
        shutdown.add(Part.SERVER, () -> {
            stopped.add("server");
            throw new IOException("the server cannot be closed");
        });
        shutdown.run();
        shutdown.run();
        assertThat(stopped).containsExactly("server", "accounts", "storage");
    }
}
