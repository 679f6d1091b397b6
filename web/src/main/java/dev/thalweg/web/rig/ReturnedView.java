package dev.thalweg.web.rig;

import dev.thalweg.web.dom.El;
import java.util.function.Consumer;

/** Shows an edit that has come back to a client, with its reason and the buttons that repeat or dismiss it. */
final class ReturnedView {
    private final DemoModel model;
    private final Replica replica;
    private final Runnable leave;
    private final El text = El.of("p", "");
    private final El repeat;
    private final El element;

    /** @param leave moves the focus elsewhere before the buttons disappear */
    ReturnedView(DemoModel model, Replica replica, Runnable leave) {
        this.model = model;
        this.replica = replica;
        this.leave = leave;
        repeat = El.button("Do it anyway", () -> decide(returned -> model.repeat(replica, returned)))
                .attr("data-control", "repeat");
        El dismiss = El.button("Dismiss", () -> decide(returned -> returned.item().dismiss()))
                .attr("data-control", "dismiss");
        element = El.of("div", "returned", text, repeat, dismiss).attr("data-returned", "");
    }

    El element() {
        return element;
    }

    /** @return whether there is such an edit */
    boolean show() {
        Replica.Returned returned = replica.returned(model.panel());
        element.flag("hidden", returned == null);
        text.text(returned == null ? "" : "Returned: " + returned.what() + ". " + returned.item().reason() + ".");
        repeat.flag("hidden", returned == null || !returned.item().canRepeat());
        return returned != null;
    }

    private void decide(Consumer<Replica.Returned> decision) {
        Replica.Returned returned = replica.returned(model.panel());
        if (returned != null) {
            leave.run();
            decision.accept(returned);
        }
    }
}
