package dev.thalweg.web.rig;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.web.dom.El;

/** Shows the status as a stamp, and a button to download the trace if replicas have diverged. */
final class StatusView {
    private final DemoModel model;
    private final El title = El.of("b", "");
    private final El detail = El.of("span", "");
    private final El trace;
    private final El element;

    StatusView(DemoModel model) {
        this.model = model;
        trace = El.button("Download the trace", this::download).attr("data-control", "trace").flag("hidden", true);
        El status = El.of("span", "stamp", title, detail).attr("role", "status").attr("aria-live", "polite");
        element = El.of("div", "stamp-line", status, trace);
    }

    El element() {
        return element;
    }

    void show(DemoStatus now) {
        title.text(now.title());
        detail.text(now.detail().isEmpty() ? "" : " — " + now.detail());
        trace.flag("hidden", !now.state().equals("diverged"));
    }

    private void download() {
        model.actions().trace(new Outcome<>() {
            @Override
            public void succeeded(String text) {
                El.download("thalweg-trace.json", text);
            }

            @Override
            public void failed(Failure failure) {
                model.showFailure("The trace could not be created", failure);
            }
        });
    }
}
