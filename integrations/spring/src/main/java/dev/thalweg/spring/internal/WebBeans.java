package dev.thalweg.spring.internal;

import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;

/** The routes of the starter. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
public final class WebBeans {
    WebBeans() {}

    static final class OnWebhookSecret implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !context.getEnvironment().getProperty("thalweg.webhook-secret", "").isEmpty();
        }
    }

    @Bean
    RouterFunction<ServerResponse> thalwegRoutes(ThalwegProperties properties, DocumentTokens tokens, Service service) {
        return new PageRoutes(properties, tokens, service.address()).routes();
    }

    @Bean
    @Conditional(OnWebhookSecret.class)
    WebhookFilter thalwegWebhooks(ThalwegProperties properties, ConfigurableApplicationContext context,
            EditEvents events) {
        return new WebhookFilter(properties, context, events);
    }
}
