package dev.thalweg.web.rig;

import dev.thalweg.container.Container;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.web.link.Link;
import dev.thalweg.web.link.LinkObserver;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Requests to the service other than edits: summaries, reloading, a client on the JVM, diagnostics and the trace. */
final class ServiceActions {
    private static final String EDIT_ON = "You can still edit: pending edits are sent when it is back.";
    private static final String NO_WEBSOCKET = "The server responds to HTTP requests, but not to WebSocket connections."
            + " A proxy in front of it must forward WebSocket upgrades, and the page’s Content-Security-Policy must"
            + " allow them. " + EDIT_ON;

    private final DemoModel model;
    private final Platform platform;
    private final DocumentLoader loader;
    private @Nullable SummaryReport summary;
    private boolean busy;
    private boolean reloadWaits;

    ServiceActions(DemoModel model, Platform platform, DocumentLoader loader) {
        this.model = model;
        this.platform = platform;
        this.loader = loader;
    }

    /** Returns the last summary, or null if there is none or its view was closed. */
    @Nullable
    SummaryReport summary() {
        return summary;
    }

    /** Whether a summary is being written. */
    boolean busy() {
        return busy;
    }

    /** Writes a summary with a separate summarizer client. */
    void summarize() {
        DemoService at = model.demoService();
        if (at == null || busy || model.documentId().isEmpty()) {
            return;
        }
        busy = true;
        model.showMessage("A summarizer loads the document.");
        Container.summarize(loader.services(at, "summarizer"), model.documentId(), new Outcome<>() {
            @Override
            public void succeeded(SummaryReport report) {
                summary = report;
                busy = false;
                model.showMessage("Summary written: it contains everything up to "
                        + LogEntry.mark(report.sequenceNumber()) + ".");
            }

            @Override
            public void failed(Failure failure) {
                busy = false;
                model.showFailure("The summary could not be written", failure);
            }
        });
    }

    /** Closes the view of the summary. */
    void closeSummary() {
        summary = null;
        model.changed();
    }

    /** Whether client B can be reloaded, and is not waiting for that already. */
    boolean canReload() {
        return !busy && !reloadWaits && model.replicas().get(1).container() != null;
    }

    /** Loads client B from the latest summary and the operations after it, as soon as the service has its edits. */
    void reloadFromSummary() {
        DemoService at = model.demoService();
        Replica replica = model.replicas().get(1);
        if (at == null || !canReload()) {
            return;
        }
        reloadWaits = true;
        model.showMessage("The reload waits until B is connected and its edits are saved.");
        model.when(replica::isSaved, () -> {
            reloadWaits = false;
            model.showMessage("Client B reloads from the latest summary.");
            loader.reloadFromService(at, replica);
        });
    }

    /** Asks the server to start a client in a Java process. */
    void startJvmClient() {
        DemoService at = model.demoService();
        if (at == null || at.address().isEmpty()) {
            return;
        }
        model.showMessage("The server starts a Java client.");
        String body = JsonObject.of("document", JsonValue.of(model.documentId())).toJson();
        platform.http().send(new Http.Request("POST", at.address() + "/api/demo/jvm-client",
                Map.of("Content-Type", "application/json"), body), new Outcome<>() {
                    @Override
                    public void succeeded(Http.Response response) {
                        model.showMessage(response.ok()
                                ? "A Java client has joined: the same classes, on the server's JVM."
                                : "The server started no Java client: status " + response.status() + ".");
                    }

                    @Override
                    public void failed(Failure failure) {
                        model.showFailure("The server started no Java client", failure);
                    }
                });
    }

    /** Finds out why a client cannot connect, and shows the reason. */
    void explain(Replica replica) {
        String gone = "The server does not respond. Is it still running? " + EDIT_ON;
        DemoService at = model.demoService();
        if (at == null || at.address().isEmpty()) {
            model.showMessage(gone);
            return;
        }
        new DemoTokens(platform.http(), at.address(), replica.name()).grant(model.documentId(), new Outcome<>() {
            @Override
            public void succeeded(DemoTokens.Grant grant) {
                if (replica.reach() == DemoStatus.Reach.UNREACHED) {
                    model.showMessage(replica.wasConnected() ? "The connection to the server was lost. " + EDIT_ON
                            : NO_WEBSOCKET);
                }
            }

            @Override
            public void failed(Failure failure) {
                model.showMessage(gone);
            }
        });
    }

    /** Creates a file with all operations and the state of each replica, to investigate a divergence. */
    void trace(Outcome<String> outcome) {
        DemoService at = model.demoService();
        if (at == null) {
            return;
        }
        DocumentService document = at
                .service("trace", new Link(platform.timers(), platform.ids()), LinkObserver.NONE)
                .open(model.documentId());
        document.latestSummary(Outcome.then(outcome, stored -> {
            if (stored == null) {
                outcome.failed(Failure.permanent(404, "the document has no summary"));
                return;
            }
            document.deltas(0, model.log().latest() + 1, Outcome.then(outcome, messages -> outcome
                    .succeeded(Trace.of(model.documentId(), stored.tree(), messages, model.replicas()))));
        }));
    }
}
