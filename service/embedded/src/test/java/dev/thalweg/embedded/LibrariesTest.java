package dev.thalweg.embedded;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LibrariesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            io.vertx.core.internal.    | needs Vert.x 5, but the application has an earlier version
            io.vertx.                  | needs Vert.x 5, but the application has none
            io.netty.handler.codec.    | needs Netty 4.2.17
            """)
    void namesTheVersionThatIsNeeded(String hidden, String message) {
        ClassLoader application = new ClassLoader(LibrariesTest.class.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith(hidden)) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        assertThatThrownBy(() -> Libraries.requireVersions(application)).hasMessageContaining(message);
    }
}
