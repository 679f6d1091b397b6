package dev.thalweg.container.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.SummaryPolicy;
import dev.thalweg.container.SummaryReport;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;

/** Implements the operations of a {@link SummaryPolicy} on its container. */
public record ObservedContainer(ContainerRuntime container) implements SummaryPolicy.Summarizing {
    @Override
    public boolean elected() {
        return container.connection.state() == ConnectionState.CONNECTED && container.election.elected()
                && !container.election.summarizerPresent();
    }

    @Override
    public void summarize(Outcome<SummaryReport> outcome) {
        OneShotSummarizer.run(container.services.withTypes(container.types), container.documentId(), outcome);
    }

    @Override
    public void handOver() {
        container.election.handOver();
    }

    @Override
    public Timers timers() {
        return container.services.timers();
    }

    @Override
    public Ids ids() {
        return container.services.ids();
    }
}
