package dev.thalweg.jvm.internal.client;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.SummaryPolicy;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.internal.AllTenants;
import dev.thalweg.jvm.internal.LocalFirstService;
import dev.thalweg.jvm.internal.platform.Keeper;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Platform;
import dev.thalweg.protocol.Client;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * How a {@link ThalwegClient} connects.
 *
 * @param endpoint  the service and the tenant
 * @param tokens    for documents and texts
 * @param types     the supported data structures
 * @param client    the description of the client
 * @param summaries when summaries are written, or null if never
 * @param service   replaces the service at the endpoint, or null
 */
public record ClientSettings(ServiceEndpoint endpoint, TokenProvider tokens, ChannelTypes types, Client client,
        @Nullable SummaryPolicy summaries, @Nullable ServiceFactory service) {
    private static final ServiceEndpoint NO_ENDPOINT = new ServiceEndpoint("", "", "", "none");

    /** Returns the settings for another kind of service, which has no URL. */
    public static ClientSettings of(ServiceFactory service, ChannelTypes types, Client client,
            @Nullable SummaryPolicy summaries) {
        return new ClientSettings(NO_ENDPOINT, (request, outcome) -> outcome.failed(
                Failure.permanent(0, "this client has no tokens")), types, client, summaries, service);
    }

    /** Returns the id of the tenant, or an empty text if that is unknown. */
    public String tenantId() {
        return service == null ? endpoint.tenant() : service instanceof LocalFirstService own ? own.tenantId() : "";
    }

    public boolean addedTenant() {
        return service instanceof LocalFirstService own && own.addedTenant();
    }

    public @Nullable AllTenants allTenants() {
        return service instanceof LocalFirstService own ? own.allTenants() : null;
    }

    /** Returns a copy whose provider can deliver tokens on any thread. */
    public ClientSettings deliveringTokensOn(Executor loop) {
        return new ClientSettings(endpoint, new LoopTokens(tokens, loop), types, client, summaries, service);
    }

    /** Returns a copy with the tokens for one opening of a document. */
    public ClientSettings keptBy(Keeper keeper) {
        return new ClientSettings(endpoint, keeper.tokens(tokens), types, client, summaries, service);
    }

    /** Returns a copy for another service without a URL. */
    ClientSettings withService(ServiceFactory other) {
        return new ClientSettings(endpoint, tokens, types, client, summaries, other);
    }

    /**
     * Returns where a document is.
     *
     * @throws IllegalArgumentException if the URL is invalid, or the service has none
     */
    public DocumentUrl locate(String idOrUrl) {
        if (service != null && DocumentUrl.isUrl(idOrUrl)) {
            throw new IllegalArgumentException("this client opens documents by id, was " + idOrUrl);
        }
        return DocumentUrl.of(idOrUrl, endpoint);
    }

    /** Returns the services for documents at an endpoint. */
    public ContainerServices services(Platform platform, ServiceEndpoint at) {
        ServiceFactory factory = service == null ? new SocketIoServiceFactory(platform, at, tokens) : service;
        ContainerServices services = new ContainerServices(factory, platform.timers(),
                platform.ids(), types, ContainerOptions.DEFAULT, client);
        return summaries == null ? services : services.withSummaries(summaries);
    }
}
