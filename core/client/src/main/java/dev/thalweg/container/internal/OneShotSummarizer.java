package dev.thalweg.container.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;

/** A client that connects to write one summary and then disconnects. */
public final class OneShotSummarizer implements Outcome<SummaryReport> {
    private final ContainerRuntime container;
    private final Outcome<SummaryReport> outcome;
    private boolean started;
    private boolean done;

    private OneShotSummarizer(ContainerRuntime container, Outcome<SummaryReport> outcome) {
        this.container = container;
        this.outcome = outcome;
    }

    public static void run(ContainerServices services, String documentId, Outcome<SummaryReport> outcome) {
        Loader.load(services.withClient(ContainerServices.SUMMARIZER), documentId, ContainerSchema.builder().build(),
                Outcome.then(outcome, container -> {
                    OneShotSummarizer summarizer = new OneShotSummarizer(container, outcome);
                    container.subscribe(summarizer::on);
                    summarizer.summarize();
                }));
    }

    private void on(ContainerEvent event) {
        if (event instanceof ContainerEvent.Closed closed) {
            failed(closed.failure());
        } else if (event instanceof ContainerEvent.ConnectionChanged) {
            summarize();
        }
    }

    private void summarize() {
        if (started || container.connectionState() != ConnectionState.CONNECTED) {
            return;
        }
        started = true;
        container.summarize(this);
    }

    @Override
    public void succeeded(SummaryReport report) {
        done = true;
        container.dispose();
        outcome.succeeded(report);
    }

    @Override
    public void failed(Failure failure) {
        if (!done) {
            done = true;
            container.dispose();
            outcome.failed(failure);
        }
    }
}
