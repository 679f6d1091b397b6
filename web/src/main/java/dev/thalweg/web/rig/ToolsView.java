package dev.thalweg.web.rig;

import dev.thalweg.web.dom.El;
import dev.thalweg.web.sheet.Panels;

/**
 * Less frequent operations such as deliveries, summaries and additional clients, and the message about the latest one.
 */
final class ToolsView {
    private final DemoModel model;
    private final FluidClientView stock;
    private final LateRemoval lateRemoval;
    private final El late;
    private final El redeliver;
    private final El summarize;
    private final El reload;
    private final El jvm;
    private final El addStock;
    private final El message = El.of("p", "note said").attr("role", "status").attr("aria-live", "polite");
    private final El element;

    ToolsView(DemoModel model, FluidClientView stock, LateRemoval lateRemoval) {
        this.model = model;
        this.stock = stock;
        this.lateRemoval = lateRemoval;
        late = El.button("Play a late removal", lateRemoval::start).attr("data-control", "late");
        redeliver = El.button("Re-deliver last op", model::redeliver).attr("data-control", "redeliver");
        summarize = El.button("Summarize", model.actions()::summarize).attr("data-control", "summarize");
        reload = El.button("Reload B from summary", model.actions()::reloadFromSummary).attr("data-control", "reload");
        jvm = El.button("Start a JVM client", model.actions()::startJvmClient).attr("data-control", "jvm");
        addStock = El.button("Add a stock Fluid client", stock::add).attr("data-control", "add-stock");
        element = El.of("div", "tools", late, redeliver, summarize, reload, jvm, addStock, message);
    }

    El element() {
        return element;
    }

    /** Focuses the button that writes a summary. */
    void focusSummarize() {
        summarize.focus();
    }

    void show() {
        late.flag("hidden", !lateRemoval.isOffered()).enabled(lateRemoval.canStart());
        redeliver.enabled(model.canRedeliver()).flag("hidden", !model.toleratesDuplicates());
        boolean ready = !model.actions().busy() && !model.documentId().isEmpty();
        summarize.enabled(ready);
        reload.enabled(ready && model.actions().canReload());
        DemoService demoService = model.demoService();
        boolean served = demoService != null && !demoService.address().isEmpty();
        jvm.flag("hidden", !served).enabled(ready);
        // The page of Fluid's client has no classes for trees and matrices.
        addStock.flag("hidden", demoService == null || !demoService.supportsFluidClient() || Panels.hasLarge())
                .enabled(ready && !stock.asked());
        message.text(model.message());
    }
}
