package org.example.survey.backend;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType.LaunchOptions;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.nio.file.Path;

/** Starts Playwright's own Chromium, or the one that the environment variable {@code CHROMIUM} names. */
final class Browsers {
    private Browsers() {}

    static Browser launch(Playwright playwright) {
        // A busy machine needs more than the default of five seconds. Assertions wait only as long as they must.
        PlaywrightAssertions.setDefaultAssertionTimeout(30_000);
        var options = new LaunchOptions();
        if (System.getenv("CHROMIUM") instanceof String installed) {
            options.setExecutablePath(Path.of(installed));
        }
        return playwright.chromium().launch(options);
    }
}
