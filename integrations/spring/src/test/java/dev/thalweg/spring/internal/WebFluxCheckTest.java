package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.Filter;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.servlet.autoconfigure.HttpEncodingAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.web.server.WebFilter;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

@ExtendWith(OutputCaptureExtension.class)
class WebFluxCheckTest {
    private static final String PROBLEM = "has WebFlux filters (guard)";

    /* The second one adds a servlet filter, which is not the application's own. */
    private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(WebFluxCheck.class, HttpEncodingAutoConfiguration.class));

    /* The runner does not set up logging, so the levels are those of the application that has run last. */
    @BeforeEach
    void showWarnings() {
        LoggingSystem.get(getClass().getClassLoader()).setLogLevel(WebFluxCheck.class.getName(), LogLevel.WARN);
    }

    @ParameterizedTest
    @ValueSource(classes = {WebFilter.class, SecurityWebFilterChain.class})
    void anApplicationThatWouldLoseItsFiltersDoesNotStart(Class<?> type) {
        declare(runner, "guard", type).run(context -> assertThat(context).getFailure()
                .hasMessageContainingAll(PROBLEM, "dev.thalweg:thalweg-spring-boot,", "to reactive", "servlet"));
    }

    @Test
    void anApplicationForServletsIsOnlyWarned(CapturedOutput log) {
        var guarded = declare(runner, "guard", WebFilter.class);
        for (var each : List.of(guarded.withPropertyValues("spring.main.web-application-type=servlet"),
                guarded.withClassLoader(new FilteredClassLoader("org.springframework.web.reactive")),
                declare(guarded, "own", Filter.class), declare(guarded, "own", FilterRegistrationBean.class),
                declare(guarded, "own", SecurityFilterChain.class), declare(guarded, "own", WebMvcConfigurer.class))) {
            int start = log.length();
            each.run(context -> assertThat(context).hasNotFailed());
            assertThat(log.getAll().substring(start)).contains(PROBLEM);
        }
    }

    @Test
    void theLibraryAloneMeansNothing(CapturedOutput log) {
        runner.run(context -> assertThat(context).hasNotFailed());

        assertThat(log).doesNotContain("WebFlux filters");
    }

    private static WebApplicationContextRunner declare(WebApplicationContextRunner runner, String name, Class<?> type) {
        return runner.withBean(name, type, () -> {
            throw new AssertionError("the check must not create beans");
        }, definition -> definition.setLazyInit(true));
    }
}
