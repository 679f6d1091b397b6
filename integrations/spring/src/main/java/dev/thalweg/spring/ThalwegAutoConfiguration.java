package dev.thalweg.spring;

import dev.thalweg.spring.internal.ActuatorBeans;
import dev.thalweg.spring.internal.AgentBeans;
import dev.thalweg.spring.internal.InboxBeans;
import dev.thalweg.spring.internal.ServiceBeans;
import dev.thalweg.spring.internal.WebBeans;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * Provides a {@link dev.thalweg.jvm.ThalwegClient}, an {@link AccessRevoker}, the token endpoint, and
 * {@link dev.thalweg.jvm.events.DocumentEdited} as application events. The properties below {@code thalweg} select an
 * embedded or a remote service. With a {@link TenantResolver}, {@link dev.thalweg.embedded.ThalwegTenants} replaces the
 * client and the revoker.
 *
 * <ul>
 * <li><b>Key.</b> Without {@code thalweg.key}, a service with a folder keeps a random key in the file
 * {@code tenant.key} there.
 * <li><b>Routes.</b> The routes for pages need no CSRF token, and their responses are never cached. The service accepts
 * tokens and no cookies, so it permits pages of all origins unless {@code thalweg.embedded.origins} lists some.
 * <li><b>Shared port.</b> All other paths below {@code thalweg.path} belong to the embedded service, which receives no
 * cookies. {@code server.ssl} and {@code server.compression} apply, and an idle connection takes no thread. In
 * {@code http.server.requests}, these requests have a {@code uri} without ids. The service also listens on a free port
 * of 127.0.0.1, unless {@code thalweg.embedded.host} or {@code thalweg.embedded.port} is set.
 * <li><b>Scripts.</b> Brotli makes scripts smaller than gzip does. To serve a {@code main.js.br} that lies beside
 * {@code main.js}, set {@code spring.web.resources.chain.enabled} and {@code spring.web.resources.chain.compressed} to
 * {@code true}.
 * <li><b>Unattended pages.</b> A key, a click, a touch, or a move of the pointer or the wheel counts as a use of a
 * page, even in a frame of the same origin. Pages without a session, workers, and programs outside browsers never
 * pause.
 * <li><b>Logouts.</b> A servlet filter hides the cookies of a browser that has just logged out from its requests below
 * {@code thalweg.path}. It does so for a minute, on the instance that has handled the logout. Otherwise remember-me
 * could log the user in again when an open page asks for a token. For the same reason, a user whom a listener of
 * {@code LogoutSuccessEvent} revokes loses the tokens a second after that request, and not during it.
 * <li><b>Schema.</b> A {@code currentSchema} in the service's URL is ignored if it is that of
 * {@code spring.datasource.url}, or if the schema has other tables. If the service's tables are already there, they
 * remain in use.
 * <li><b>Events.</b> With an embedded service, listeners run on one thread, or on up to
 * {@code thalweg.embedded.listener-threads}. With a remote one, they run on the thread of the webhook's request, in one
 * instance of the application. Webhooks of all types are also published as {@code WebhookEvent}.
 * <li><b>Cluster.</b> Only the instance that owns a document publishes its events. Its rules check the edits, even if
 * other instances already have newer ones. Locks, revocations and projections are in the database, so they hold for
 * all instances. With {@code thalweg.embedded.cluster.enabled=true}, the
 * application does not start without {@code thalweg-service-cluster}.
 * <li><b>Actuator.</b> {@code management.health.thalweg.enabled=false} removes the health component. The endpoints
 * {@code env} and {@code configprops} hide the key, the webhook's secret and the database's password, also with
 * {@code show-values}.
 * <li><b>JSON.</b> With Jackson, controllers can accept and return {@code JsonValue}.
 * <li><b>WebFlux.</b> {@code thalweg-spring-boot-starter} would switch an application to Spring MVC, so it refuses to
 * start one that has only WebFlux filters. Use {@code thalweg-spring-boot} there.
 * <li><b>Tests.</b> A test context gets an embedded service in memory, unless the test itself names a folder or a
 * database that no other context has. The log says which.
 * <li><b>Shutdown.</b> The web server and the executors stop first, and then an embedded service. Beans are destroyed
 * after that, so {@code @PreDestroy} methods cannot use the client.
 * </ul>
 */
@AutoConfiguration
@Import({ServiceBeans.class, WebBeans.class, ActuatorBeans.class, AgentBeans.class, InboxBeans.class})
public final class ThalwegAutoConfiguration {
    ThalwegAutoConfiguration() {}
}
