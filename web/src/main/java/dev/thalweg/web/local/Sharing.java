package dev.thalweg.web.local;

import dev.thalweg.web.dom.El;
import java.util.function.Supplier;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * The button that puts the name of a document into the page's address. Everyone who opens that address joins the
 * document.
 */
public final class Sharing {
    private final String key;
    private final Supplier<String> name;
    private final Runnable join;
    private final El button = El.button("Share by address", this::press).attr("data-control", "share");
    private final El said = El.of("output", "shared");
    /* The value of the parameter for the document that the panel shows. */
    private String shown;

    /**
     * Creates a button for a document that is not shared yet, unless the address contains its name.
     *
     * @param key the parameter of the address
     * @param name returns the name of the document when it is shared
     * @param join connects the document to the service; called once, also if the address already contains the name
     */
    public Sharing(String key, Supplier<String> name, Runnable join) {
        this.key = key;
        this.name = name;
        this.join = join;
        shown = Address.get(key);
    }

    /** Returns the button and its message. */
    public El el() {
        return El.of("span", "sharing", button, said);
    }

    /** Connects the document if the address contains its name. Reloads the page when it gets another name. */
    public void begin() {
        Address.onChange(() -> {
            if (!Address.get(key).equals(shown)) {
                Address.reload();
            }
        });
        if (isShared()) {
            join();
        }
    }

    /** Whether the address contains the name of the document. */
    public boolean isShared() {
        return Address.isName(Address.get(key));
    }

    private void join() {
        button.text("Copy address");
        join.run();
    }

    private void press() {
        if (!isShared()) {
            shown = name.get();
            Address.put(key, shown);
            join();
        }
        copyAddress(copied -> said.text(copied ? "The address is copied. Everyone who opens it joins."
                : "Everyone who opens this page’s address joins."));
    }

    @JSFunctor
    private interface Copied extends JSObject {
        void accept(boolean copied);
    }

    /* The clipboard is available in secure contexts only, and the browser may deny access to it. */
    @JSBody(params = "copied", script = """
            var board = navigator.clipboard;
            (board ? board.writeText(location.href) : Promise.reject())
              .then(function() { copied(true); }, function() { copied(false); });
            """)
    private static native void copyAddress(Copied copied);
}
