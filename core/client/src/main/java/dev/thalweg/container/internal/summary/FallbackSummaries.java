package dev.thalweg.container.internal.summary;

import dev.thalweg.container.AutomaticSummaries;
import dev.thalweg.container.SummaryPolicy;

/** A policy that applies only while the service writes no summaries itself. */
public final class FallbackSummaries implements SummaryPolicy {
    /** The policy of clients whose program has not chosen one. */
    public static final SummaryPolicy DEFAULT = new FallbackSummaries(AutomaticSummaries.DEFAULT);

    private final SummaryPolicy policy;

    /** @param policy decides when a summary is due */
    public FallbackSummaries(SummaryPolicy policy) {
        this.policy = policy;
    }

    @Override
    public void watch(Summarizing container) {
        policy.watch(container);
    }
}
