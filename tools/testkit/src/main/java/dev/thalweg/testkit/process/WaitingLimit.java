package dev.thalweg.testkit.process;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Lets Awaitility wait for a minute in all tests that name no limit. Its default of ten seconds is too short while several
 * modules are tested on two processors. JUnit loads this class as a service.
 */
public final class WaitingLimit implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
    }
}
