package dev.thalweg.e2e.manual;

import static dev.thalweg.e2e.support.Repository.ROOT;
import static dev.thalweg.e2e.support.Repository.VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("interop")
@Tag("gate")
class OldJavaIT {
    @ParameterizedTest
    @ValueSource(strings = {"server-stub/target/thalweg-server-stub.jar", "service/target/thalweg-service.jar"})
    void aJarSaysWhichJavaItNeeds(String name, @TempDir Path folder) throws IOException {
        String path = ROOT.resolve(name).toString();
        String main;
        try (JarFile jar = new JarFile(path)) {
            main = jar.getManifest().getMainAttributes().getValue("Main-Class");
            byte[] bytes = jar.getInputStream(jar.getEntry(main.replace('.', '/') + ".class")).readAllBytes();
            assertThat(ClassFile.of().parse(bytes).majorVersion()).isEqualTo(ClassFile.JAVA_8_VERSION);
        }
        // The JVM ignores this property on its command line.
        Path old = Files.writeString(folder.resolve("Old.java"), """
                void main() throws Exception {
                    System.setProperty("java.specification.version", "21");
                    var main = Class.forName("%s").getMethod("main", String[].class);
                    main.setAccessible(true);
                    main.invoke(null, (Object) new String[] {"--version"});
                }
                """.formatted(main));

        assertThatThrownBy(ProcessCommand.java(List.of("-cp", path, old.toString()))::run)
                .hasMessageContaining("Thalweg needs Java 25 or newer").hasMessageContaining("is Java 21: install one");
        assertThat(ProcessCommand.java(List.of("-jar", path, "--version")).run().strip()).isEqualTo(VERSION);
    }
}
