package dev.thalweg.teavm.internal.jdk.time;

import java.time.Instant;

/** Stands in for the interface of the JDK. */
public interface InstantSource {
    static InstantSource system() {
        return Instant::now;
    }

    static InstantSource fixed(Instant instant) {
        return () -> instant;
    }

    Instant instant();

    default long millis() {
        return instant().toEpochMilli();
    }
}
