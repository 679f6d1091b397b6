package dev.thalweg.loopback.internal;

import dev.thalweg.protocol.Scopes;
import dev.thalweg.sequencing.internal.SequencerLimits;
import java.util.List;

/**
 * The settings of a loopback service.
 *
 * @param limits          the limits of its sequencers
 * @param scopes          the scopes in all tokens; without {@code doc:write}, all clients are read-only
 * @param noopDelayMillis the delay after a client's noop before the service broadcasts the new minimum sequence number,
 *                        unless another message does so first
 */
public record LoopbackOptions(SequencerLimits limits, List<String> scopes, double noopDelayMillis) {
    /** All scopes, and the delay of 250 ms of Fluid's service. */
    public static final LoopbackOptions DEFAULT = new LoopbackOptions(SequencerLimits.DEFAULT, Scopes.ALL, 250);

    public LoopbackOptions {
        scopes = List.copyOf(scopes);
    }
}
