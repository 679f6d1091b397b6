package dev.thalweg.web.rig;

import dev.thalweg.platform.Timers;
import dev.thalweg.web.dom.El;
import java.util.ArrayList;
import java.util.List;

/** Creates the views of a demo and updates them after each change. */
final class DemoView {
    /** Changes within one frame are shown together. */
    private static final double FRAME_MILLIS = 16;
    private static final double RATE_MILLIS = 500;

    /** Receives the events of the demo. */
    interface Page {
        void emit(String event, String state, int sequenceNumber, String documentId);
    }

    private final DemoModel model;
    private final Timers timers;
    private final Page page;
    private final El root;
    private final PickerView picker;
    private final El rule = El.of("p", "rule");
    private final StickyView strip;
    private final ControlsView controls;
    private final List<ClientView> clients = new ArrayList<>();
    private final SequencerView sequencer;
    private final FlowView flow;
    private final StatusView status;
    private final InspectorView inspector;
    private final SummaryView summary;
    private final FluidClientView stock;
    private final StoryView story;
    private final ToolsView tools;
    private final MarginView margin;
    private boolean due;
    private boolean counting;
    private String lastEvent = "";

    DemoView(DemoModel model, El host, Timers timers, Page page) {
        this.model = model;
        this.timers = timers;
        this.page = page;
        strip = new StickyView(model);
        picker = new PickerView(model);
        stock = new FluidClientView(model);
        controls = new ControlsView(model);
        LateRemoval lateRemoval = new LateRemoval(model);
        story = new StoryView(lateRemoval);
        tools = new ToolsView(model, stock, lateRemoval);
        sequencer = new SequencerView(model);
        status = new StatusView(model);
        inspector = new InspectorView(model, sequencer::focus);
        summary = new SummaryView(model, tools::focusSummarize);
        margin = new MarginView(model);
        for (Replica replica : model.replicas()) {
            clients.add(new ClientView(model, replica));
        }
        // The clients precede the sequencer in the DOM, because they do so on a narrow screen, and the focus order must
        // match.
        El columns = El.of("div", "columns");
        clients.forEach(client -> columns.add(client.element()));
        columns.add(sequencer.element());
        flow = new FlowView(columns, sequencer);
        columns.add(flow.element());
        root = El.of("div", "rig").attr("data-rig", "").attr("data-state", "loading")
                .attr("data-sequence-number", 0).attr("data-target", model.options().target())
                .attr("data-clients", model.replicas().size());
        if (model.panels().size() > 1) {
            root.add(picker.element());
        }
        El legend = El.of("p", "legend", El.of("span", "legend-pending").text("pending"),
                El.of("span", "legend-sequenced").text("sequenced"));
        root.add(rule, legend, strip.element(), controls.element(), status.element(), story.element(), columns,
                stock.element(), tools.element(), inspector.element(), summary.element(), margin.element());
        host.only(List.of(root));
        show();
    }

    /** Schedules an update. */
    void changed() {
        if (!due) {
            due = true;
            timers.schedule(FRAME_MILLIS, this::show);
        }
    }

    /** Shows operations in flight. */
    void travelled(Replica replica, boolean up, String label, double millis) {
        for (ClientView client : clients) {
            if (client.replica() == replica) {
                flow.travel(client, up, label, millis);
            }
        }
    }

    private void show() {
        due = false;
        DemoStatus now = model.status();
        root.attr("data-state", now.state()).attr("data-sequence-number", model.log().latest())
                .flag("data-loopback", model.demoService() instanceof LoopbackDemoService)
                .flag("data-at-risk", model.atRisk()).flag("data-has-returned", !model.withReturnedWork().isEmpty());
        picker.show();
        rule.text(model.panel().rule());
        strip.show();
        controls.show();
        tools.show();
        clients.forEach(ClientView::show);
        story.show();
        sequencer.show();
        status.show(now);
        inspector.show();
        summary.show();
        margin.show();
        emit(now);
        countDown();
    }

    private void emit(DemoStatus now) {
        String mark = now.state() + model.log().latest();
        if (mark.equals(lastEvent)) {
            return;
        }
        lastEvent = mark;
        if (now.state().equals("converged") || now.state().equals("diverged")) {
            page.emit("thalweg-" + now.state(), now.state(), model.log().latest(), model.documentId());
        }
    }

    /* The rate decreases while nothing happens, so it must be updated by a timer. */
    private void countDown() {
        if (!counting && model.log().rate(model.now()) > 0) {
            counting = true;
            timers.schedule(RATE_MILLIS, () -> {
                counting = false;
                changed();
            });
        }
    }
}
