package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedTree;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.BeanUtils;
import org.springframework.test.util.ReflectionTestUtils;

/** Compiles the backend of the tutorial, and tests its rule. {@code tools/scripts/test-tutorial} runs all of it. */
@Tag("slow")
class TutorialTest {
    record Item(@Identifier String id, String article, String price) {}

    record Fields(String title, String status, Optional<String> validUntil, List<Item> items) {}

    private static final DocumentType<TypedTree<Fields>> TYPE = DocumentType.of(parts -> {
        parts.object("terms", SharedString.TYPE);
        Comments.in(parts, "comments");
        return parts.tree("fields", TreeTypes.of("offers", Fields.class));
    });
    private static final Pattern SOURCE = Pattern.compile("(?s)(\\w+\\.java)`:\n\n```java spring\n(.*?)```");

    @TempDir
    private Path folder;

    @Test
    void onlyTheOwnerChangesTheStatusAndPricesAreChecked() throws Exception {
        compile("tutorial.md");
        compile("tutorial/login.md", "tutorial/roles.md", "tutorial/rules.md", "tutorial/deploy.md");
        try (var classes = new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            Object rules = BeanUtils.instantiateClass(classes.loadClass("com.example.Rules"));
            EditRule<?> rule = ReflectionTestUtils.invokeMethod(rules, "offerRule");
            try (InMemoryService service = ThalwegClient.inMemory().rule(Objects.requireNonNull(rule))) {
                service.client("backend").open("offer", TYPE,
                        tree -> tree.initialize(new Fields("Ropes", "DRAFT", Optional.empty(), List.of()))).join();

                assertThat(rejections(service, "EDITOR", tree -> tree.root().set("status", "APPROVED")))
                        .containsExactly("Only the owner changes the status");
                assertThat(rejections(service, "OWNER", tree -> items(tree).add(new Item(null, "Rope", "-5"))))
                        .containsExactly("A price cannot be negative");
                assertThat(rejections(service, "EDITOR", tree -> items(tree).add(new Item(null, "Rope", "0"))))
                        .isEmpty();
                assertThat(rejections(service, "EDITOR", tree -> items(tree).node().remove(0, 1))).isEmpty();

                assertThat(rejections(service, "EDITOR", tree -> items(tree).add(new Item(null, "Oar", "7"))))
                        .isEmpty();
                assertThat(rejections(service, "OWNER", tree -> tree.root().set("status", "APPROVED"))).isEmpty();
                for (var edit : List.<Consumer<TypedTree<Fields>>>of(tree -> items(tree).get(0).set("price", "8"),
                        tree -> items(tree).add(new Item(null, "Rope", "1")),
                        tree -> items(tree).node().remove(0, 1))) {
                    assertThat(rejections(service, "OWNER", edit))
                            .containsExactly("The prices of an approved offer cannot be changed");
                }
            }
        }
    }

    /* A class replaces the one of the same name from an earlier page. */
    private void compile(String... pages) throws IOException {
        Set<String> sources = new LinkedHashSet<>();
        for (String page : pages) {
            Matcher source = SOURCE
                    .matcher(Files.readString(Path.of(System.getProperty("thalweg.root"), "docs", page)));
            while (source.find()) {
                sources.add(Files.writeString(folder.resolve(source.group(1)), source.group(2)).toString());
            }
        }
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", folder.toString(), "-cp",
                folder + File.pathSeparator + System.getProperty("java.class.path")));
        arguments.addAll(sources);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }

    private static TypedArrayNode<Item> items(TypedTree<Fields> tree) {
        return tree.root().array("items", Item.class);
    }

    private static List<String> rejections(InMemoryService service, String role, Consumer<TypedTree<Fields>> edit) {
        List<String> reasons = new CopyOnWriteArrayList<>();
        ThalwegClient client = service.client(JsonObject.of("id", JsonValue.of(role)),
                List.of(Scopes.READ, Scopes.WRITE, "authority:" + role));
        try (SharedDocument<TypedTree<Fields>> offer = client.openExisting("offer", TYPE).join()) {
            offer.onRejectedEdit(rejected -> reasons.add(rejected.reason()));
            offer.edit(edit::accept);
            service.settled().join();
            assertThat(offer.isDirty()).as("the edit was deferred").isFalse();
        }
        return reasons;
    }
}
