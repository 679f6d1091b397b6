package dev.thalweg.e2e.support;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;

/** The element {@code thalweg-threads} in a sample or in the demo. */
public record ThreadList(Locator element) {
    public static ThreadList threadsOf(Page page) {
        return new ThreadList(page.locator("thalweg-threads"));
    }

    public static ThreadList threadsOf(Locator parent) {
        return new ThreadList(parent.locator("thalweg-threads"));
    }

    public Locator threads() {
        return element.locator("[aria-label^='Comment by']");
    }

    public Locator suggestions() {
        return element.locator("[aria-label^='Suggestion by']");
    }

    /** Returns the texts of comments and the descriptions of suggestions. */
    public Locator bodies() {
        return element.locator(".thalweg-body");
    }

    public Locator input() {
        return element.locator("textarea");
    }

    public Locator button(String name) {
        return element.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name).setExact(true));
    }

    /** Starts a thread on what the user has selected. */
    public void add(String body) {
        button("Add comment").click();
        input().pressSequentially(body + "\n");
    }

    /** Types a reply to the item at an index, or with -1 to the last one. A line break sends it. */
    public void reply(int index, String keys) {
        button("Reply").nth(index).click();
        input().pressSequentially(keys);
    }

    public void deleteLastComment() {
        button("Delete comment").last().click();
        button("Delete").click();
    }
}
