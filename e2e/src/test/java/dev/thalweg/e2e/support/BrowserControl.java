package dev.thalweg.e2e.support;

import com.microsoft.playwright.Page;

/** What a test can do with a page in each of the three engines. */
public interface BrowserControl {
    void open(String url) throws Exception;

    /** Returns the result of an expression, which must be a string or the promise of one. */
    String evaluate(String expression);

    /** Presses a key or a combination, such as {@code Shift+Tab}. */
    void press(String combination);

    /** Clicks a point of the viewport. */
    void click(int x, int y);

    /** Returns a PNG file. */
    byte[] screenshot();

    static BrowserControl of(Page page) {
        return new BrowserControl() {
            @Override
            public void open(String url) {
                page.navigate(url);
            }

            @Override
            public String evaluate(String expression) {
                return (String) page.evaluate(expression);
            }

            @Override
            public void press(String combination) {
                page.keyboard().press(combination);
            }

            @Override
            public void click(int x, int y) {
                page.mouse().click(x, y);
            }

            @Override
            public byte[] screenshot() {
                return page.screenshot();
            }
        };
    }
}
