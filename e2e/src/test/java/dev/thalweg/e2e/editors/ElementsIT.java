package dev.thalweg.e2e.editors;

import dev.thalweg.e2e.support.WebDriver;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@link ElementsScenario}. {@link FormsIT} runs it in Vue and Angular, whose projects it builds. */
@Tag("interop")
class ElementsIT extends OrderForms {
    @Test
    void workInPlainHtml() throws IOException {
        ElementsScenario.runInChromium(this, "plain");
    }

    @Test
    void workInReact() throws IOException {
        address("elements");
        ElementsScenario.runInChromium(this, "react");
    }

    @ParameterizedTest
    @ValueSource(strings = {"geckodriver", "WebKitWebDriver"})
    void workInOtherBrowsers(String program) throws Exception {
        try (WebDriver driver = WebDriver.start(program); OrderPage site = new OrderPage("scenario")) {
            driver.open(site.address(this, OrderPage.WRITER) + "&framework=plain");
            new ElementsScenario(driver::evaluate, driver::press).run();
        }
    }
}
