package dev.thalweg.e2e.editors;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Media;
import dev.thalweg.e2e.support.BrowserControl;
import dev.thalweg.e2e.support.TestBrowser;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class EditorInChromiumIT extends EditorScenarios {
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

    /* WebDriver cannot emulate paper. */
    @Test
    void aPrintedTableHasAllItsColumns() throws Exception {
        open("<table><tr>" + "<td>108</td>".repeat(13) + "</tr></table>", null);
        page.setViewportSize(700, 720);
        String fits = "element.querySelector('td:last-child').getBoundingClientRect().right <= element.getBoundingClientRect().right";
        EditorUser user = new EditorUser(browser());
        user.sees(fits, false);
        page.emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        user.sees(fits, true);
    }
}
