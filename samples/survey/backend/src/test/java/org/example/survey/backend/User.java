package org.example.survey.backend;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;

/** A user with a device of their own: its cookies and stores are not those of the others. */
record User(Page page) {
    static User logIn(Browser browser, String address, String name) {
        var user = new User(browser.newContext().newPage());
        user.page.navigate(address + "/login.html");
        user.enterName(name);
        return user;
    }

    void enterName(String name) {
        page.getByLabel("Your name").fill(name);
        press("Log in");
        awaitStatus("Saved");
    }

    void open(String url) {
        page.navigate(url);
        awaitStatus("Saved");
    }

    void awaitStatus(String status) {
        assertThat(page.locator(".status")).hasText(status);
    }

    void press(String text) {
        page.getByText(text, new Page.GetByTextOptions().setExact(true)).click();
    }

    void add(String species, int count) {
        page.getByLabel("Species").fill(species);
        page.locator(".new .count").fill("" + count);
        press("Add");
    }

    void setOffline(boolean offline) {
        page.getByLabel("Work offline").setChecked(offline);
    }

    Locator species() {
        return page.locator(".species");
    }

    Locator row(String species) {
        return page.locator(".sightings li").filter(new Locator.FilterOptions().setHasText(species));
    }

    Locator count(String species) {
        return page.getByLabel("Count of " + species);
    }

    Locator notes() {
        return page.locator("#notes");
    }

    Locator others() {
        return page.getByLabel("Other users");
    }

    Locator returned() {
        return page.getByLabel("Not saved");
    }
}
