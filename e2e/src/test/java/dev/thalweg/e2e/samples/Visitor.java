package dev.thalweg.e2e.samples;

import com.google.gson.Gson;
import dev.thalweg.e2e.support.BrowserControl;
import java.util.List;

/**
 * Uses a page with real keys and clicks. Scripts only find out where to click, and whether the page is ready for that.
 *
 * @param usesPopups whether keys reach the popup of a select, which they do not with a WebDriver
 */
record Visitor(BrowserControl browser, boolean usesPopups) {
    /* A dialog that waits for an answer ends the wait early. */
    private static final String WAIT = """
            (async () => {
                for (const end = Date.now() + 25_000; Date.now() < end; await new Promise((done) => setTimeout(done, 20))) {
                    const result = await (%s);
                    if (result) return String(result);
                    if (window.isStopped?.()) break;
                }
                return "";
            })()""";
    /* Returns the middle of an element that is at rest, and that nothing covers. */
    private static final String POINT = """
            (async (element) => {
                if (!element || element.matches(":disabled")) return;
                element.scrollIntoView({ block: "nearest", behavior: "instant" });
                const middle = ({ x, y, width, height }) => [x + width / 2, y + height / 2].map(Math.round);
                const point = middle(element.getBoundingClientRect());
                await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
                return String(point) === String(middle(element.getBoundingClientRect()))
                    && element.contains(document.elementFromPoint(...point)) && point;
            })(document.querySelector(%s))""";

    /** The page has not let the user go on. */
    static final class StuckException extends RuntimeException {
        private static final long serialVersionUID = 1;

        StuckException(String message) {
            super(message);
        }
    }

    Visitor click(String selector) {
        String[] point = await(POINT.formatted(quoted(selector)), "cannot click " + selector).split(",", -1);
        browser.click(Integer.parseInt(point[0]), Integer.parseInt(point[1]));
        return this;
    }

    Visitor press(String... keys) {
        List.of(keys).forEach(browser::press);
        return this;
    }

    Visitor type(String text) {
        return press(text.split("", 0));
    }

    /** Replaces the text of an input, and stays in it. */
    Visitor enter(String selector, String text) {
        return click(selector).press("Control+a").type(text);
    }

    /** Chooses the option with an initial in the closed select with an id, and leaves that. */
    Visitor chooseByKeys(String id, String initial) {
        if (!browser.evaluate("document.activeElement.id").equals(id)) {
            click("label[for=" + id + "]");
        }
        return sees("#" + id + ":focus").press(initial, "Tab");
    }

    /** Chooses it in the popup if possible, which a shared form writes at once. */
    Visitor choose(String id, String initial) {
        return usesPopups
                ? click("#" + id).sees("#" + id + ":open").press(initial, "Enter").sees("#" + id + ":not(:open)")
                : chooseByKeys(id, initial);
    }

    /** Waits until the page has an element. */
    Visitor sees(String selector) {
        await("document.querySelector(" + quoted(selector) + ") !== null", "does not see " + selector);
        return this;
    }

    /** Waits until a control has a value. */
    Visitor sees(String selector, String value) {
        await("document.querySelector(" + quoted(selector) + ")?.value === " + quoted(value),
                "does not see '" + value + "' in " + selector);
        return this;
    }

    /** Returns the first truthy result of an expression. */
    String await(String expression, String failure) {
        String result = browser.evaluate(WAIT.formatted(expression));
        if (result.isEmpty()) {
            throw new StuckException(failure);
        }
        return result;
    }

    private static String quoted(String text) {
        return new Gson().toJson(text);
    }
}
