package dev.thalweg.container.internal.summary;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.Quorum;
import dev.thalweg.container.SummaryPolicy;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.QuorumState;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Client;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Determines the elected summarizer: the interactive client with write access that joined first, as in Fluid. Fluid's
 * clients do not elect another one while it is connected, even if it writes no summaries. A client that cannot write
 * summaries therefore reconnects, which moves it to the end of the order. While the service writes the summaries,
 * the clients without a policy or with {@link FallbackSummaries} do not take part.
 */
/*
 * A client could exclude itself with `capabilities.interactive: false`, but Fluid's clients would then hide it in their
 * audience. So Thalweg's clients are interactive. One that cannot write summaries reconnects only if another writer is
 * connected that may be able to, and one without a policy does so after every 1,000 operations without a summary.
 *
 * Thalweg's clients have the environment `thalweg`, or `thalweg; summaries` if they write summaries, or `thalweg;
 * fallback summaries` if they do so only while the service writes none. A client does not yield to one with the first.
 * Of simultaneous summaries, the service accepts one.
 */
public final class Election {
    /** The first word in the environment of clients that use this library. */
    public static final String ENVIRONMENT = "thalweg";

    /** The environment of clients that write summaries automatically. */
    public static final String SUMMARIES = ENVIRONMENT + "; summaries";

    /** The environment of clients that do so only while the service writes none. */
    public static final String FALLBACK = ENVIRONMENT + "; fallback summaries";

    /** The number of operations without a summary after which a client that writes none gives up the election. */
    private static final int MAX_OPERATIONS_WITHOUT_SUMMARY = 1_000;

    private static final String SUMMARIZER = "summarizer";

    /** Runs when the service starts or stops writing the summaries, which can change the elected client. */
    public Runnable resumed = () -> {};

    private final ContainerServices services;
    private final QuorumState quorum;
    private final Connection connection;
    private final Submissions submissions;
    private int operations;
    /* The client id of the connection on which the service has taken over. The next one may lead to another service. */
    private @Nullable String relieved;

    public Election(ContainerServices services, QuorumState quorum, Connection connection, Submissions submissions) {
        this.services = services;
        this.quorum = quorum;
        this.connection = connection;
        this.submissions = submissions;
    }

    /** Called when an operation has been processed. */
    public void operation() {
        if (++operations >= MAX_OPERATIONS_WITHOUT_SUMMARY && operations % MAX_OPERATIONS_WITHOUT_SUMMARY == 0) {
            handOver();
        }
    }

    /** Called when the service has accepted a summary. */
    public void summarized() {
        operations = 0;
    }

    /** Called when the service announces whether it writes the summaries. */
    public void serviceWrites(boolean writes) {
        relieved = writes ? connection.clientId() : null;
        resumed.run();
    }

    /** Returns whether this client is the elected summarizer. */
    public boolean elected() {
        String own = connection.clientId();
        return own != null && own.equals(eldest(false));
    }

    /** Returns whether a client of type summarizer is connected. */
    public boolean summarizerPresent() {
        for (Quorum.Member member : quorum.members().values()) {
            if (SUMMARIZER.equals(member.client().type())) {
                return true;
            }
        }
        return false;
    }

    /** Reconnects if this client is elected and another one may be able to write summaries. */
    public void handOver() {
        if (connection.state() == ConnectionState.CONNECTED && elected() && eldest(true) != null
                && submissions.count() == 0) {
            operations = 0;
            connection.reconnect(Failure.temporary(0, "another client can write summaries"));
        }
    }

    /*
     * Returns the interactive client that joined first. If `able` is set, this client and those that are known not to
     * write summaries are ignored.
     */
    private @Nullable String eldest(boolean able) {
        String eldest = null;
        int since = Integer.MAX_VALUE;
        for (Map.Entry<String, Quorum.Member> entry : quorum.members().entrySet()) {
            Quorum.Member member = entry.getValue();
            Client client = member.client();
            if (client.interactive() && member.sequenceNumber() < since && takesPart(entry.getKey(), client)
                    && !(able && (ENVIRONMENT.equals(client.environment())
                            || entry.getKey().equals(connection.clientId())))) {
                eldest = entry.getKey();
                since = member.sequenceNumber();
            }
        }
        return eldest;
    }

    private boolean takesPart(String clientId, Client client) {
        if (relieved == null || !relieved.equals(connection.clientId())) {
            return true;
        }
        SummaryPolicy own = services.summaries();
        return clientId.equals(relieved) ? own != null && !(own instanceof FallbackSummaries)
                : !ENVIRONMENT.equals(client.environment()) && !FALLBACK.equals(client.environment());
    }
}
