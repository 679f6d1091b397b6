package dev.thalweg.e2e.editors;

import com.microsoft.playwright.Browser;
import dev.thalweg.e2e.support.BrowserControl;
import dev.thalweg.e2e.support.TestBrowser;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

class EditorInChromiumIT extends EditorScenarios {
    @RegisterExtension
    final TestBrowser chromium = new TestBrowser();
    private BrowserControl page;

    @BeforeEach
    void openPage() {
        page = BrowserControl.of(chromium.blank(new Browser.NewContextOptions().setViewportSize(1280, 720)));
    }

    @Override
    BrowserControl browser() {
        return page;
    }
}
