package dev.thalweg.web.local;

import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * Reads and changes the parameters in the fragment of the page's address, such as {@code #text=notes&table=stations}.
 */
public final class Address {
    private static final int LONGEST = 40;

    private Address() {}

    /** Whether a text is a valid document name: 1 to 40 ASCII letters, digits and hyphens. */
    public static boolean isName(String name) {
        boolean good = !name.isEmpty() && name.length() <= LONGEST;
        for (int i = 0; i < name.length() && good; i++) {
            char letter = name.charAt(i);
            good = letter >= 'a' && letter <= 'z' || letter >= 'A' && letter <= 'Z' || letter >= '0' && letter <= '9'
                    || letter == '-';
        }
        return good;
    }

    /** Returns the value of a parameter, or an empty text. */
    @JSBody(params = "name", script = "return new URLSearchParams(location.hash.slice(1)).get(name) || '';")
    public static native String get(String name);

    /** Sets a parameter. */
    @JSBody(params = {"name", "value"}, script = """
            var words = new URLSearchParams(location.hash.slice(1));
            words.set(name, value);
            history.replaceState(history.state, '', '#' + words);
            """)
    public static native void put(String name, String value);

    /**
     * Navigates to this page with one parameter set and another one removed. The back button returns to the previous
     * address.
     */
    @JSBody(params = {"name", "value", "without"}, script = """
            var words = new URLSearchParams(location.hash.slice(1));
            words.delete(without);
            words.set(name, value);
            location.hash = words;
            """)
    public static native void visit(String name, String value, String without);

    /** Removes a parameter. */
    @JSBody(params = "name", script = """
            var words = new URLSearchParams(location.hash.slice(1));
            words.delete(name);
            history.replaceState(history.state, '', '#' + words);
            """)
    public static native void remove(String name);

    /** Is called after a change of the fragment. */
    @JSFunctor
    public interface Listener extends JSObject {
        void changed();
    }

    /** Adds a listener for the changes that the user or {@link #visit} makes. */
    @JSBody(params = "listener", script = "addEventListener('hashchange', function() { listener(); });")
    public static native void onChange(Listener listener);

    /** Reloads the page. */
    @JSBody(script = "location.reload();")
    public static native void reload();

    /** Opens this page in a new tab that shares only the origin with this one. */
    @JSBody(script = "window.open(location.href, '_blank', 'noopener');")
    public static native void openTab();

    /** Returns the address of the site without a trailing slash. It may contain a path, because of a proxy. */
    @JSBody(script = "return new URL('.', location.href).href.replace(/\\/$/, '');")
    public static native String site();
}
