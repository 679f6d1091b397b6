package dev.thalweg.spring.internal;

import dev.thalweg.spring.RowLink;
import jakarta.servlet.ServletContext;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnResource;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.context.WebApplicationContext;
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
                    && context.getEnvironment().getProperty("thalweg.embedded.shared-port", Boolean.class, hasTomcat());
        }
    }

    private static boolean hasTomcat() {
        return ClassUtils.isPresent("org.apache.coyote.UpgradeToken", WebBeans.class.getClassLoader());
    }

    /** An application can have Tomcat's classes and run in another server. Spring's mock stands for the one that it has. */
    static boolean runsInTomcat(ApplicationContext context) {
        ServletContext server = context instanceof WebApplicationContext web ? web.getServletContext() : null;
        // Unlike this name, the server's info can be configured.
        return hasTomcat() && (server == null || server.getClass().getName().startsWith("org.apache.catalina.")
                || server.getClass().getName().startsWith("org.springframework."));
    }

    @Bean
    RoutePrefix thalwegRoutePrefix(ThalwegProperties properties, Environment environment) {
        return RoutePrefix.of(properties, environment);
    }

    /* Filters are created with the web server. The service, and the beans that it needs, must not be that early. */
    @Bean(SHARED_PORT)
    @Conditional(OnSharedPort.class)
    SharedPortFilter thalwegSharedPort(ThalwegProperties properties, RoutePrefix prefix,
            ObjectProvider<Service> service, FeatureRoutes features, ApplicationContext context) {
        if (Boolean.TRUE.equals(properties.embedded().sharedPort()) && !runsInTomcat(context)) {
            throw new SetupException("thalweg.embedded.shared-port needs Tomcat.",
                    "Use Spring Boot's default web server, or remove the property.");
        }
        return new SharedPortFilter(prefix, SingletonSupplier.of(() -> (LocalService) service.getObject()), features);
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
            RoutePrefix prefix, FeatureRoutes features, SessionLogins logins, ObjectProvider<RowLink> links,
            ConfigurableApplicationContext context) {
        boolean hasSecurityFilters = context.containsBean("springSecurityFilterChain");
        return new PageRoutes(properties, prefix, tokens, logins, service, links.stream().toList(), hasSecurityFilters)
                .routes(features);
    }

    @Bean
    StaleCookieFilter thalwegStaleCookies(RoutePrefix prefix, ObjectProvider<LoginRevoker> revoker) {
        return new StaleCookieFilter(prefix, (target, store) -> revoker.getObject().add(target, store));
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
    PreloadFilter thalwegPreloads(RoutePrefix prefix, FeatureRoutes features) {
        return new PreloadFilter(prefix, features);
    }

    @Bean
    @ConditionalOnResource(resources = WebJarFiles.LOCATION + "importmap.js")
    WebJarFiles thalwegWebJar() {
        return new WebJarFiles();
    }

    @Bean
    @Conditional(OnWebhookSecret.class)
    WebhookFilter thalwegWebhooks(ThalwegProperties properties, ConfigurableApplicationContext context,
            RoutePrefix prefix, EditEvents events) {
        return new WebhookFilter(properties, prefix, context, events);
    }
}
