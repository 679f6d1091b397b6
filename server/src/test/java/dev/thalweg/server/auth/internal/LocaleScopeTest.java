package dev.thalweg.server.auth.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LocaleScopeTest {
    @Test
    void afterAThousandLocalesOnlyKnownLanguagesAreAdded() {
        assertEquals(List.of("locale:pt-BR"), LocaleScope.of("pt_BR"));

        long accepted = IntStream.range(0, 3000).mapToObj(i -> "q%ca-%03d".formatted('a' + i / 1000, i % 1000))
                .filter(tag -> !LocaleScope.of(tag).isEmpty()).count();

        assertEquals(999, accepted);
        assertEquals(List.of("locale:pt-BR"), LocaleScope.of("pt-BR"));
        assertEquals(List.of("locale:fi"), LocaleScope.of("fi-FI"));
    }
}
