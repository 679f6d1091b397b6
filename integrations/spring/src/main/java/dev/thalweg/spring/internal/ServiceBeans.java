package dev.thalweg.spring.internal;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.ThalwegTenants;
import dev.thalweg.embedded.internal.ServiceAccess;
import dev.thalweg.jackson.ThalwegJackson2Module;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.rules.EditRule;
import dev.thalweg.spring.AccessRevoker;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.EmbeddedServiceCustomizer;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.TenantResolver;
import dev.thalweg.spring.internal.rows.RowLinks;
import io.micrometer.observation.ObservationRegistry;
import java.time.InstantSource;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** The service, and the beans that use it. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ThalwegProperties.class)
public final class ServiceBeans {
    ServiceBeans() {}

    static final class OnEmbedded implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return context.getEnvironment().getProperty("thalweg.url", "").isEmpty();
        }
    }

    /* For applications with spring-boot-jackson2. Spring Boot finds the module for Jackson 3 by itself. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "com.fasterxml.jackson.databind.Module")
    static final class Jackson2 {
        @Bean
        @ConditionalOnMissingBean
        ThalwegJackson2Module thalwegJackson2Module() {
            return new ThalwegJackson2Module();
        }
    }

    /* No error, because such an application can use the client and the service with a token endpoint of its own. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    @Lazy(false)
    static final class WebFlux {
        WebFlux() {
            warnOfMissingRoutes("a WebFlux application");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnMissingClass(WebBeans.MVC)
    @Lazy(false)
    static final class OtherServlets {
        OtherServlets() {
            warnOfMissingRoutes("an application with other servlets");
        }
    }

    private static void warnOfMissingRoutes(String application) {
        LogFactory.getLog(ServiceBeans.class).warn("This is " + application + ", but the routes of Thalweg's"
                + " starter need Spring MVC: its endpoints for pages, webhooks and shared port do not"
                + " exist here. Use Spring MVC, or give pages their tokens from a route of your own with"
                + " dev.thalweg.jvm.TokenIssuer and thalweg.key.");
    }

    /* It is needed for all properties, also for those of beans that precede the post-processors. */
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ConfigurationPropertiesBindHandlerAdvisor thalwegEmptyProperties(Environment environment) {
        return handler -> new EmptyProperties(handler, environment);
    }

    @Bean
    TenantKey thalwegKey(ThalwegProperties properties) {
        return new TenantKey(properties);
    }

    @Bean
    @Lazy(false)
    CallObservations thalwegCalls(ThalwegProperties properties, ObjectProvider<ObservationRegistry> registries) {
        return new CallObservations(registries, properties.embedded().traceRules());
    }

    @Bean
    EditEvents thalwegEvents(ConfigurableApplicationContext context, CallObservations calls) {
        return new EditEvents(context, calls);
    }

    /* Closed as a bean only if the application fails to start, and otherwise by ServiceLifecycle. */
    @Bean
    Service thalwegService(ThalwegProperties properties, TenantKey key, EditEvents events,
            ConfigurableApplicationContext context, ObjectProvider<EmbeddedServiceCustomizer> customizers,
            RowLinks links) {
        if (properties.url().isEmpty()) {
            LocalService local = new LocalService(properties, context.getEnvironment(), key, events,
                    new PortChoice(properties,
                            context.containsBean(WebBeans.SHARED_PORT) && WebBeans.runsInTomcat(context)),
                    Stream.concat(customizers.orderedStream(), Stream.<EmbeddedServiceCustomizer>of(links::customize))
                            .toList());
            links.attach(local.embedded());
            return local;
        }
        if (customizers.orderedStream().anyMatch(ServiceBeans::addsRule)) {
            throw ignoredRules("from an EmbeddedServiceCustomizer");
        }
        return new RemoteService(properties, key.issuer);
    }

    private static boolean addsRule(EmbeddedServiceCustomizer customizer) {
        EmbeddedService.Builder probe = EmbeddedService.builder();
        try {
            customizer.customize(probe);
        } catch (RuntimeException e) {
            // It may need files or settings that exist only where the service is embedded.
            LogFactory.getLog(ServiceBeans.class).debug("A customizer of the unused embedded service has failed", e);
        }
        return ServiceAccess.hasRules(probe);
    }

    private static SetupException ignoredRules(String which) {
        return new SetupException("The application has rules for Thalweg documents (" + which
                + "), but thalweg.url selects a remote service, which would ignore them.",
                "Use the embedded service, or remove these rules. Tokens that are limited to parts, and locks, also"
                        + " work with a remote service.");
    }

    @Bean
    @Lazy(false)
    RowLinks thalwegLinks(ConfigurableApplicationContext context, ThalwegProperties properties) {
        String[] names = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, RowLink.class);
        if (names.length > 0 && !properties.url().isEmpty()) {
            throw new SetupException("The application has RowLink beans (" + String.join(", ", names)
                    + "), but thalweg.url selects a remote service, which would not write to their tables.",
                    "Use the embedded service, or remove these links.");
        }
        return new RowLinks(context, ServiceLifecycle.PHASE + 1, properties.embedded().linkConnections());
    }

    @Bean
    ServiceLifecycle thalwegLifecycle(ConfigurableApplicationContext context, Service service, EditEvents events) {
        return new ServiceLifecycle(context, service, events);
    }

    @Bean
    Projections thalwegProjections(ConfigurableApplicationContext context, Service service,
            ObjectProvider<Projection<?>> projections, CallObservations calls) {
        return new Projections(hasResolver(context) ? tenants(service)::project : service.client()::project,
                projections, calls);
    }

    /* The resolver is not created for this, because it may depend on the tenants. */
    private static boolean hasResolver(ConfigurableApplicationContext context) {
        return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, TenantResolver.class).length > 0;
    }

    private static ThalwegTenants tenants(Service service) {
        if (service instanceof LocalService local) {
            return local.embedded().tenants();
        }
        throw new SetupException("The application has a TenantResolver, but thalweg.url selects a remote service.",
                "Use the embedded service, or remove the resolver. A remote service manages its tenants itself.");
    }

    @Bean
    @ConditionalOnBean(TenantResolver.class)
    ThalwegTenants thalwegTenants(Service service) {
        return tenants(service);
    }

    @Bean(destroyMethod = "")
    @Conditional(OnEmbedded.class)
    EmbeddedService thalwegEmbeddedService(Service service) {
        return ((LocalService) service).embedded();
    }

    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean({ThalwegClient.class, TenantResolver.class})
    ThalwegClient thalwegClient(Service service) {
        return service.client();
    }

    @Bean
    S3Attachments thalwegAttachments(ThalwegProperties properties, ConfigurableApplicationContext context) {
        return new S3Attachments(properties, context);
    }

    /* Never lazy, because nothing asks for it if the service is remote. */
    @Bean
    @Lazy(false)
    EmbeddedServiceCustomizer thalwegRules(ConfigurableApplicationContext context, ThalwegProperties properties,
            ObjectProvider<EditRule<?>> rules, CallObservations calls) {
        String[] names = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, EditRule.class);
        if (names.length > 0 && !properties.url().isEmpty()) {
            throw ignoredRules(String.join(", ", names));
        }
        return builder -> {
            IdentityHashMap<Object, String> beanNames = new IdentityHashMap<>();
            for (String name : names) {
                beanNames.put(context.getBean(name), name);
            }
            builder.observer(calls);
            if (hasResolver(context)) {
                builder.multiTenant(properties.user());
            }
            rules.orderedStream().forEach(rule -> builder.rule(beanNames.getOrDefault(rule, "rule"), rule));
        };
    }

    @Bean
    @ConditionalOnMissingBean({AccessRevoker.class, TenantResolver.class})
    AccessRevoker thalwegRevoker(Service service, ThalwegProperties properties) {
        return new Revoker(service, properties.user());
    }

    @Bean
    DocumentTokens thalwegTokens(ThalwegProperties properties, TenantKey key,
            ObjectProvider<DocumentAuthorizer> authorizers, ObjectProvider<TenantResolver> resolvers,
            ObjectProvider<Service> service, ObjectProvider<RowLinks> links) {
        TenantResolver resolver = resolvers.getIfAvailable();
        DocumentAuthorizer authorizer = authorizers.getIfAvailable();
        if (authorizer == null) {
            LogFactory.getLog(ServiceBeans.class)
                    .warn("Pages cannot open Thalweg documents until the application has a DocumentAuthorizer bean");
        }
        return new DocumentTokens(key.issuer, authorizer, properties.user(), properties.tokenLifetime(),
                InstantSource.system(), () -> service.getObject().hasRules(),
                resolver == null ? null : new UserTenants(resolver, () -> tenants(service.getObject())),
                new DocumentTokens.Preparation() {
                    @Override
                    public List<String> prepare(@Nullable String tenantId, String id, List<String> scopes,
                            boolean endsRequest) {
                        service.getObject().used();
                        return links.getObject().prepare(tenantId, id, scopes, endsRequest);
                    }

                    @Override
                    public List<String> prepareContents(@Nullable String tenantId, String id, List<String> scopes) {
                        return links.getObject().prepareContents(tenantId, id, scopes);
                    }
                });
    }
}
