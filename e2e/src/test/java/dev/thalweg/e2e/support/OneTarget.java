package dev.thalweg.e2e.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Runs a browser test on one compilation target, which it is given as its argument; in {@code ./dev deep} on both.
 * {@link ConformanceIT} shows that the shared code behaves equally on both, so this suits tests of what a page does with it.
 */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ArgumentsSource(OneTarget.Targets.class)
public @interface OneTarget {
    /** The target of the normal build: {@code wasm-gc} or {@code js}. */
    String value();

    final class Targets implements ArgumentsProvider {
        @Override
        public Stream<? extends Arguments> provideArguments(ParameterDeclarations parameters,
                ExtensionContext context) {
            if ("all".equals(System.getProperty("thalweg.targets"))) {
                return Stream.of(Arguments.of("wasm-gc"), Arguments.of("js"));
            }
            OneTarget annotated = context.getElement().orElseThrow().getAnnotation(OneTarget.class);
            return Stream.of(Arguments.of(annotated.value()));
        }
    }
}
