package dev.thalweg.spring.internal;

import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.util.ClassUtils;

/**
 * Protects the MCP endpoint with OAuth if {@code thalweg.mcp.url} is set. This is the last auto-configuration, because
 * Spring Boot defines its default filter chain for the pages only while there is no other chain.
 */
@AutoConfiguration
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnBean(ThalwegProperties.class)
@Conditional(McpLoginAutoConfiguration.OnUrl.class)
public final class McpLoginAutoConfiguration {
    McpLoginAutoConfiguration() {}

    /* It checks the libraries, because Spring cannot read the methods of the outer class without them. */
    static final class OnUrl implements Condition {
        private static final List<String> LIBRARIES = List.of("org.springframework.security.oauth2.jwt.JwtDecoder",
                "org.springframework.security.oauth2.server.resource.BearerTokenError",
                "org.springframework.security.config.Customizer");

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            if (context.getEnvironment().getProperty("thalweg.mcp.url", "").isEmpty()) {
                return false;
            }
            if (!LIBRARIES.stream().allMatch(name -> ClassUtils.isPresent(name, context.getClassLoader()))) {
                throw new SetupException("thalweg.mcp.url needs Spring Security's resource server.",
                        "Add spring-boot-starter-security-oauth2-resource-server.");
            }
            return true;
        }
    }

    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    SecurityFilterChain thalwegMcpLogin(ThalwegProperties properties, ApplicationContext context) {
        if (context.getBeanNamesForType(SecurityFilterChain.class).length < 2) {
            throw new SetupException("With thalweg.mcp.url, only the MCP endpoint would require a login.",
                    "Declare a SecurityFilterChain bean for your pages.");
        }
        return new McpLogin(properties.mcp(), context.getEnvironment()).chain(context);
    }
}
