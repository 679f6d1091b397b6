package dev.thalweg.e2e.editors;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.BrowserControl;
import dev.thalweg.e2e.support.TestBrowser;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

class CardsInChromiumIT extends CardScenarios {
    @RegisterExtension
    final TestBrowser chromium = new TestBrowser();
    private Page page;

    @BeforeEach
    void openPage() {
        page = chromium.blank(new Browser.NewContextOptions().setViewportSize(1280, 720));
    }

    @Override
    BrowserControl browser() {
        return BrowserControl.of(page);
    }
}
