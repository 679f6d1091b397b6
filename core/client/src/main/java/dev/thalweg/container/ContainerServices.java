package dev.thalweg.container;

import dev.thalweg.container.internal.summary.Election;
import dev.thalweg.container.internal.summary.FallbackSummaries;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.ConnectionMode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The services and settings a container depends on.
 *
 * @param service   the service that stores documents
 * @param timers    the clock
 * @param ids       the source of random ids
 * @param types     the supported channel types
 * @param options   timeouts and limits
 * @param client    the description of the client; its mode determines whether the container accepts edits
 * @param summaries decides when this client writes summaries, or null if it never does
 */
public record ContainerServices(
        ServiceFactory service,
        Timers timers,
        Ids ids,
        ChannelTypes types,
        ContainerOptions options,
        Client client,
        @Nullable SummaryPolicy summaries) {

    /** An interactive client with write access. The service adds the user from its token. */
    public static final Client WRITER = client(ConnectionMode.WRITE, true, null);

    /** An interactive client that only reads. */
    public static final Client READER = client(ConnectionMode.READ, true, null);

    /** A non-interactive client that writes summaries. */
    public static final Client SUMMARIZER = client(ConnectionMode.WRITE, false, "summarizer");

    /** Creates services for a client that does not write summaries automatically. */
    public ContainerServices(ServiceFactory service, Timers timers, Ids ids, ChannelTypes types,
            ContainerOptions options, Client client) {
        this(service, timers, ids, types, options, client, null);
    }

    /** Creates services with default options for an interactive client with write access. */
    public ContainerServices(ServiceFactory service, Timers timers, Ids ids, ChannelTypes types) {
        this(service, timers, ids, types, ContainerOptions.DEFAULT, WRITER);
    }

    /** Returns a copy for another client, which does not write summaries automatically. */
    public ContainerServices withClient(Client other) {
        return new ContainerServices(service, timers, ids, types, options, other);
    }

    /**
     * Returns a copy for a client that writes summaries automatically when it is the elected summarizer and the policy
     * demands one, also if the service writes summaries itself. The client must have write access. Its environment tells
     * other clients that it writes summaries.
     */
    public ContainerServices withSummaries(SummaryPolicy policy) {
        String environment = policy instanceof FallbackSummaries ? Election.FALLBACK : Election.SUMMARIES;
        return new ContainerServices(service, timers, ids, types, options,
                new Client(client.mode(), client.interactive(), client.type(), environment, client.user(),
                        client.scopes()),
                policy);
    }

    /** Returns a copy with other channel types. */
    public ContainerServices withTypes(ChannelTypes others) {
        return new ContainerServices(service, timers, ids, others, options, client, summaries);
    }

    private static Client client(ConnectionMode mode, boolean interactive, @Nullable String type) {
        return new Client(mode, interactive, type, Election.ENVIRONMENT, JsonObject.of("id", JsonValue.of("")),
                List.of());
    }
}
