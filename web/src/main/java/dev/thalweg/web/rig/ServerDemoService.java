package dev.thalweg.web.rig;

import dev.thalweg.driver.DriverOptions;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.platform.Platform;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.web.link.ConditionedHttp;
import dev.thalweg.web.link.Link;
import dev.thalweg.web.link.LinkConditioner;
import dev.thalweg.web.link.LinkObserver;
import org.jspecify.annotations.Nullable;

/**
 * A server. Each client has its own socket.
 *
 * @param platform the APIs of the browser
 * @param address the address of the service without a trailing slash
 * @param grant the first token, which contains the tenant
 * @param visitor follows the name of each user
 */
record ServerDemoService(Platform platform, String address, DemoTokens.Grant grant, String visitor,
        @Nullable DeviceStore store) implements DemoService {
    @Override
    public ServiceFactory service(String user, Link link, LinkObserver observer) {
        Platform conditioned = new Platform(platform.timers(), platform.ids(),
                new LinkConditioner(platform.sockets(), link, observer), new ConditionedHttp(platform.http(), link));
        return new SocketIoServiceFactory(conditioned, ServiceEndpoint.at(address, grant.tenant()),
                new DemoTokens(conditioned.http(), address, user + visitor).holding(grant), DriverOptions.DEFAULT);
    }

    @Override
    public String note() {
        return "server " + host();
    }

    /* Fluid's development client supports one tenant only, and connects to /socket.io at the root of the host. */
    @Override
    public boolean supportsFluidClient() {
        return grant.tenant().equals(ServiceEndpoint.DEVELOPMENT_TENANT) && host().indexOf('/') < 0;
    }

    private String host() {
        return address.substring(address.indexOf("://") + 3);
    }
}
