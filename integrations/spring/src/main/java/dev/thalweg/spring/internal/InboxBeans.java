package dev.thalweg.spring.internal;

import dev.thalweg.embedded.ThalwegTenants;
import dev.thalweg.jvm.Projection;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.Notifier;
import dev.thalweg.spring.internal.inbox.InboxDefinition;
import dev.thalweg.spring.internal.inbox.NoticeSender;
import dev.thalweg.spring.internal.inbox.RunningInbox;
import java.time.InstantSource;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** What only an application with an {@link Inbox} gets. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBean(Inbox.class)
public final class InboxBeans {
    InboxBeans() {}

    @Bean
    RunningInbox thalwegInbox(Inbox inbox, ObjectProvider<DataSource> sources, DocumentTokens tokens, Service service,
            ObjectProvider<ThalwegTenants> tenants, ThalwegProperties properties, ApplicationContext context) {
        DataSource source = sources.getIfUnique();
        if (source == null || !isPresent(WebBeans.MVC) || !isPresent("org.springframework.jdbc.core.JdbcTemplate")) {
            throw new SetupException("The Inbox bean needs Spring MVC, Spring JDBC and one DataSource.",
                    "Add spring-boot-starter-jdbc and a database. Mark one of several data sources as @Primary.");
        }
        ThalwegTenants all = tenants.getIfAvailable();
        return new RunningInbox(InboxDefinition.of(inbox), source,
                new RunningInbox.Starter(tokens, properties.tenant(), properties.user(),
                        id -> all == null ? service.client() : all.get(id).client(), ServiceLifecycle.PHASE + 1,
                        EntityManagers.openInView(context)),
                InstantSource.system());
    }

    @Bean
    Notifier thalwegNotifier(ObjectProvider<RunningInbox> inbox) {
        return new NoticeSender(SingletonSupplier.of(inbox::getObject));
    }

    @Bean
    Projection<?> thalwegInboxProjection(RunningInbox inbox) {
        return inbox.shared();
    }

    @Bean
    Projection<?> thalwegInternalInboxProjection(RunningInbox inbox) {
        return inbox.internal();
    }

    private static boolean isPresent(String name) {
        return ClassUtils.isPresent(name, InboxBeans.class.getClassLoader());
    }
}
