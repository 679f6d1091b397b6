package dev.thalweg.spring.internal;

import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;

/** The routes of the starter. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
public final class WebBeans {
    WebBeans() {}

    @Bean
    RouterFunction<ServerResponse> thalwegRoutes(ThalwegProperties properties, DocumentTokens tokens, Service service) {
        return new PageRoutes(properties, tokens, service.address()).routes();
    }
}
