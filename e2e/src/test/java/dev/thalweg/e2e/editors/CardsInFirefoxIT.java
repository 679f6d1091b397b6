package dev.thalweg.e2e.editors;

import dev.thalweg.e2e.support.BrowserControl;
import dev.thalweg.e2e.support.WebDriver;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("deep")
class CardsInFirefoxIT extends CardScenarios {
    private static WebDriver driver;

    @BeforeAll
    static void startDriver() throws Exception {
        driver = WebDriver.start("geckodriver");
    }

    @AfterAll
    static void stopDriver() {
        if (driver != null) {
            driver.close();
        }
    }

    @Override
    BrowserControl browser() {
        return driver;
    }
}
