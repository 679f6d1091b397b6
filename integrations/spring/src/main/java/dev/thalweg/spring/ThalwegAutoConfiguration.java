package dev.thalweg.spring;

import dev.thalweg.spring.internal.ActuatorBeans;
import dev.thalweg.spring.internal.AgentBeans;
import dev.thalweg.spring.internal.ServiceBeans;
import dev.thalweg.spring.internal.WebBeans;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * Provides a {@link dev.thalweg.jvm.ThalwegClient}, an {@link AccessRevoker}, the token endpoint, and
 * {@link dev.thalweg.jvm.events.DocumentEdited} as application events. The properties below {@code thalweg} select an
 * embedded or a remote service. With a {@link TenantResolver}, {@link dev.thalweg.embedded.ThalwegTenants} replaces the
 * client and the revoker.
 */
@AutoConfiguration
@Import({ServiceBeans.class, WebBeans.class, ActuatorBeans.class, AgentBeans.class})
public final class ThalwegAutoConfiguration {
    ThalwegAutoConfiguration() {}
}
