package dev.thalweg.spring.internal;

import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/**
 * Stops a WebFlux application that the starter's dependencies have turned into one with Spring MVC, which would serve its
 * routes without its filters. This is the first auto-configuration, so it sees only the application's own beans.
 */
@AutoConfiguration
@AutoConfigureOrder(Ordered.HIGHEST_PRECEDENCE)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@Import(WebFluxCheck.OwnBeans.class)
public final class WebFluxCheck {
    private static final String TYPE = "spring.main.web-application-type";
    private static final List<String> REACTIVE = List.of("org.springframework.web.server.WebFilter",
            "org.springframework.security.web.server.SecurityWebFilterChain");
    private static final List<String> SERVLET = List.of("jakarta.servlet.Filter",
            "org.springframework.boot.web.servlet.AbstractFilterRegistrationBean",
            "org.springframework.security.web.SecurityFilterChain",
            "org.springframework.web.servlet.config.annotation.WebMvcConfigurer");

    WebFluxCheck() {}

    record OwnBeans(BeanFactory beans, Environment environment, ClassLoader loader)
            implements
                ImportBeanDefinitionRegistrar {
        @Override
        public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
            List<String> ignored = names(REACTIVE);
            if (ignored.isEmpty()) {
                return;
            }
            String problem = "The application has WebFlux filters (" + String.join(", ", ignored)
                    + "), but thalweg-spring-boot-starter brings Spring MVC, which ignores them.";
            String action = "To use WebFlux, replace the starter by dev.thalweg:thalweg-spring-boot, or set " + TYPE
                    + " to reactive. With the value servlet, the application starts and ignores these filters.";
            if (ClassUtils.isPresent("org.springframework.web.reactive.DispatcherHandler", loader)
                    && environment.getProperty(TYPE, "").isBlank() && names(SERVLET).isEmpty()) {
                throw new SetupException(problem, action);
            }
            LogFactory.getLog(WebFluxCheck.class).warn(problem + " " + action);
        }

        private List<String> names(List<String> types) {
            return types.stream().filter(type -> ClassUtils.isPresent(type, loader))
                    .map(type -> ClassUtils.resolveClassName(type, loader))
                    .flatMap(type -> Stream.of(((ListableBeanFactory) beans).getBeanNamesForType(type, true, false)))
                    .toList();
        }
    }
}
