package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import dev.thalweg.agents.AgentTools;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.AgentToolProvider;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;

/** When the starter offers tools. The project {@code e2e/agents} uses them through Spring AI. */
class AgentBeansTest {
    private static final String KEY = "k".repeat(32);
    private static final DocumentType<SharedString> TYPE = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE));
    private static final AgentTools TOOLS = AgentTools.of("note", TYPE, id -> true).richText("text");

    private final WebApplicationContextRunner plain = new WebApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
            .withPropertyValues("thalweg.tenant=a", "thalweg.key=" + KEY, "thalweg.embedded.port=0",
                    "thalweg.embedded.in-memory=true");
    private final WebApplicationContextRunner withTools = plain.withBean("notes", AgentTools.class, () -> TOOLS);

    @Test
    void thereAreNoToolsWithoutABeanOrWithoutSpringAi() {
        for (var runner : List.of(plain,
                withTools.withClassLoader(new FilteredClassLoader("org.springframework.ai")))) {
            runner.run(context -> assertThat(context).hasNotFailed().doesNotHaveBean("thalwegAgentTools"));
        }
    }

    @Test
    void equalNamesStopTheStart() {
        withTools.withBean("others", AgentTools.class, () -> TOOLS)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("have the tool read_note"));
    }

    @Test
    void toolsWorkWithARemoteService() throws Exception {
        try (var service = EmbeddedService.builder().inMemory().port(0).tenant("a", KEY).start()) {
            service.client("bob").open("note", TYPE, text -> RichTexts.setMarkdown(text.collaborative(), "Sail north"))
                    .join().close();
            DocumentAuthorizer access = (user, id) -> Optional.of(DocumentRole.EDITOR)
                    .filter(role -> id.equals("note"));
            withTools.withPropertyValues("thalweg.url=" + service.address(), "thalweg.embedded.in-memory=false")
                    .withBean(DocumentAuthorizer.class, () -> access).run(context -> {
                        var tools = context.getBean(AgentToolProvider.class)
                                .actingFor(UsernamePasswordAuthenticationToken.authenticated("ada", "", List.of()))
                                .getToolCallbacks();

                        assertThat(tools[1].call("""
                                {"id":"note","version":0,"changes":[
                                {"op":"replace","path":"/text","find":"north","with":"south"}]}"""))
                                .startsWith("stored");
                        assertThat(tools[0].call("{\"id\":\"note\"}"))
                                .contains("Assistant for ada: \"north\" -> \"south\"");
                        assertThatException().isThrownBy(() -> tools[0].call("{\"id\":\"other\"}"))
                                .withMessageContaining("no access");
                    });
        }
    }
}
