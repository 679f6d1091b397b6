package dev.thalweg.spring.internal;

import dev.thalweg.spring.RowLink;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnResource;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;

/** The routes of the starter. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(name = WebBeans.MVC)
public final class WebBeans {
    static final String MVC = "org.springframework.web.servlet.DispatcherServlet";
    static final String SHARED_PORT = "thalwegSharedPort";

    WebBeans() {}

    static final class OnWebhookSecret implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !context.getEnvironment().getProperty("thalweg.webhook-secret", "").isEmpty();
        }
    }

    static final class OnSharedPort implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return new ServiceBeans.OnEmbedded().matches(context, metadata)
                    && context.getEnvironment().getProperty("thalweg.embedded.shared-port", Boolean.class,
                            PortChoice.hasTomcat());
        }
    }

    /* Filters are created with the web server. The service, and the beans that it needs, must not be that early. */
    @Bean(SHARED_PORT)
    @Conditional(OnSharedPort.class)
    SharedPortFilter thalwegSharedPort(ThalwegProperties properties, ObjectProvider<Service> service,
            FeatureRoutes features) {
        if (!PortChoice.hasTomcat()) {
            throw new SetupException("thalweg.embedded.shared-port needs Tomcat.",
                    "Use Spring Boot's default web server, or remove the property.");
        }
        return new SharedPortFilter(properties.path(), SingletonSupplier.of(() -> (LocalService) service.getObject()),
                features);
    }

    @Bean
    FeatureRoutes thalwegFeatureRoutes(ThalwegProperties properties, ConfigurableApplicationContext context) {
        return new FeatureRoutes(context, properties.path());
    }

    @Bean
    SchemaRoute thalwegSchemaRoute(ObjectProvider<RowLink> links, DocumentTokens tokens) {
        return new SchemaRoute(links.stream().toList(), tokens);
    }

    @Bean
    RouterFunction<ServerResponse> thalwegRoutes(ThalwegProperties properties, DocumentTokens tokens, Service service,
            FeatureRoutes features, SessionLogins logins, ObjectProvider<RowLink> links,
            ConfigurableApplicationContext context) {
        boolean hasSecurityFilters = context.containsBean("springSecurityFilterChain");
        return new PageRoutes(properties, tokens, logins, service, links.stream().toList(), hasSecurityFilters)
                .routes(features);
    }

    @Bean
    StaleCookieFilter thalwegStaleCookies(ThalwegProperties properties, ObjectProvider<LoginRevoker> revoker) {
        return new StaleCookieFilter(properties.path(), (target, store) -> revoker.getObject().add(target, store));
    }

    @Bean
    SessionLogins thalwegLogins(ThalwegProperties properties, ObjectProvider<DocumentTokens> tokens,
            ObjectProvider<LoginRevoker> revoker) {
        return new SessionLogins(properties, tokens::getObject, login -> revoker.getObject().add(login));
    }

    @Bean
    LoginRevoker thalwegLoginRevoker(ThalwegProperties properties, Service service) {
        return new LoginRevoker(service::endLogin, properties.tokenLifetime());
    }

    @Bean
    PreloadFilter thalwegPreloads(ThalwegProperties properties, FeatureRoutes features) {
        return new PreloadFilter(properties.path(), features);
    }

    @Bean
    @ConditionalOnResource(resources = WebJarFiles.LOCATION + "importmap.js")
    WebJarFiles thalwegWebJar() {
        return new WebJarFiles();
    }

    @Bean
    @Conditional(OnWebhookSecret.class)
    WebhookFilter thalwegWebhooks(ThalwegProperties properties, ConfigurableApplicationContext context,
            EditEvents events) {
        return new WebhookFilter(properties, context, events);
    }
}
