package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.web.util.HtmlUtils;

/** Starts an application with the beans and properties that the demo page shows. */
@Tag("slow")
class DemoPageCodeTest {
    record Order(String article, int amount) {}

    private static final DocumentType<TypedTree<Order>> TYPE = DocumentType
            .of(parts -> parts.tree("order", TreeTypes.of("shop", Order.class)));
    private static final String IMPORTS = """
            import dev.thalweg.jvm.tree.*;
            import dev.thalweg.rules.*;
            import dev.thalweg.schema.*;
            import dev.thalweg.spring.*;
            import java.util.Optional;
            import org.springframework.context.annotation.Bean;
            """;

    @Test
    void theApplicationStartsAndItsRuleApplies(@TempDir Path folder) throws Exception {
        Path source = Files.writeString(folder.resolve("Shop.java"),
                IMPORTS + "class Shop {" + sample("access") + sample("rule") + "}");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp",
                System.getProperty("java.class.path"), source.toString())).isZero();
        String[] properties = sample("properties").lines().filter(line -> !line.startsWith("#"))
                .map(line -> line.replace("thalweg-data", folder.resolve("data").toString())).toArray(String[]::new);
        try (var compiled = new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            new WebApplicationContextRunner().withClassLoader(compiled).withPropertyValues(properties)
                    .withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
                    .withUserConfiguration(compiled.loadClass("Shop")).run(context -> {
                        assertThat(context).hasSingleBean(DocumentAuthorizer.class);
                        ThalwegClient client = context.getBean(ThalwegClient.class);
                        client.open("order-1", TYPE, tree -> tree.initialize(new Order("Rope", 500))).join().close();
                        assertThatThrownBy(
                                () -> client.open("order-2", TYPE, tree -> tree.initialize(new Order("Rope", 501)))
                                        .join())
                                .hasMessageContaining("Only managers");
                    });
        }
    }

    private static String sample(String name) throws IOException {
        String page = Files.readString(Path.of(System.getProperty("thalweg.root"), "web/static/index.html"));
        return HtmlUtils.htmlUnescape(page.split("<code data-sample=\"" + name + "\">", -1)[1].split("</code>", -1)[0]);
    }
}
