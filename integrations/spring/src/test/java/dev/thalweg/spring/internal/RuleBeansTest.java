package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Container;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.EmbeddedServiceCustomizer;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import dev.thalweg.spring.test.TestClients;
import dev.thalweg.spring.test.ThalwegTest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.Bean;

@ThalwegTest(classes = {RuleBeansTest.Application.class, RuleBeansTest.RuleBeans.class})
class RuleBeansTest {
    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
    private static final DocumentType<Container> CONTAINER = DocumentType.of(TYPE.schema());

    @ImportAutoConfiguration(ThalwegAutoConfiguration.class)
    static class Application {
        @Bean
        DocumentAuthorizer everybody() {
            return (user, id) -> Optional.of(DocumentRole.EDITOR);
        }

        @Bean
        EditRule<Container> onlyAuditors() {
            return EditRule.of(CONTAINER, id -> id.startsWith("audit-"), edit -> {
                if (!edit.authorities().contains("ROLE_AUDITOR")) {
                    edit.reject("Only auditors, not " + edit.authorities());
                }
            });
        }
    }

    static class RuleBeans {
        @Bean
        EditRule<SharedMap> onlyEmpty() {
            return EditRule.of(TYPE, id -> id.startsWith("empty-"), edit -> {
                if (!edit.changes().isEmpty()) {
                    edit.reject(edit.documentId() + " stays empty");
                }
            });
        }
    }

    @Test
    void aBeanIsARuleAlsoForTheApplicationsOwnClient(@Autowired ThalwegClient client) {
        assertThatThrownBy(() -> client.open("empty-1", TYPE, map -> map.set("k", JsonValue.of(1))).join())
                .hasMessageContaining("empty-1 stays empty");
        client.open("empty-2", TYPE).join().close();
        client.open("other", TYPE, map -> map.set("k", JsonValue.of(1))).join().close();
    }

    @Test
    void aRuleGetsTheAuthoritiesOfTheUserAndOtherUsersDoNot(@Autowired TestClients clients) {
        ThalwegClient clerk = clients.of("ben", "ROLE_CLERK");
        assertThatThrownBy(() -> clerk.open("audit-1", TYPE).join()).hasMessageContaining("not [ROLE_CLERK]");
        var audit = clients.of("ada", "ROLE_AUDITOR").open("audit-1", TYPE).join();
        audit.edit(map -> map.set("k", JsonValue.of(1)));
        audit.synced().join();

        var other = clerk.open("audit-1", CONTAINER).join();
        String members = other.read(container -> container.audience().members().toString());
        assertThat(members).contains("ada", "doc:write").doesNotContain("ROLE_AUDITOR");
        CompletableFuture<RejectedEdit> rejected = new CompletableFuture<>();
        other.onRejectedEdit(rejected::complete);
        other.edit(container -> TYPE.in(container).set("k", JsonValue.of(2)));
        assertThat(rejected.join().reason()).isEqualTo("Only auditors, not [ROLE_CLERK]");
    }

    @Test
    void authoritiesThatDoNotFitIntoATokenFailOnlyTheRulesThatAskForThem(@Autowired TestClients clients) {
        ThalwegClient client = clients.of("eve",
                IntStream.range(0, 900).mapToObj(i -> "GROUP_" + i).toArray(String[]::new));
        client.open("empty-3", TYPE).join().close();
        assertThatThrownBy(() -> client.open("audit-2", TYPE).join()).hasMessageContaining("could not be checked");
    }

    @Test
    void anApplicationWithRulesAndARemoteServiceDoesNotStart() {
        new WebApplicationContextRunner().withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
                .withUserConfiguration(RuleBeans.class)
                .withPropertyValues("thalweg.tenant=a", "thalweg.url=http://127.0.0.1:1",
                        "thalweg.key=0123456789abcdef0123456789abcdef")
                .run(context -> assertThat(new SetupException.Analyzer().analyze(context.getStartupFailure())
                        .getDescription()).contains("(onlyEmpty)", "would ignore them"));
    }

    @Test
    void neitherDoesOneWhoseCustomizerAddsARule() {
        WebApplicationContextRunner remote = new WebApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
                .withPropertyValues("thalweg.tenant=a", "thalweg.url=http://127.0.0.1:1",
                        "thalweg.key=0123456789abcdef0123456789abcdef");
        remote.withBean(EmbeddedServiceCustomizer.class, () -> builder -> builder.rule(new RuleBeans().onlyEmpty()))
                .run(context -> assertThat(new SetupException.Analyzer().analyze(context.getStartupFailure())
                        .getDescription()).contains("EmbeddedServiceCustomizer", "would ignore them"));
        remote.withBean(EmbeddedServiceCustomizer.class, () -> builder -> {
            throw new IllegalStateException("no certificate");
        }).run(context -> assertThat(context).hasNotFailed());
    }
}
