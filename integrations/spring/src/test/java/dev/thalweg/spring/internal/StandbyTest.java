package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import dev.thalweg.spring.internal.rows.DatabaseServer;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.security.authentication.TestingAuthenticationToken;

/** Instances of an application on one database without a cluster. */
@Tag("slow")
class StandbyTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static boolean standsBy(ApplicationContext instance) {
        return !instance.getBean(Service.class).status().warnings().isEmpty();
    }

    private static void requestToken(ApplicationContext instance, String user) throws DocumentTokens.Refusal {
        assertThat(instance.getBean(DocumentTokens.class).issue(new TestingAuthenticationToken(user, "", "ROLE_USER"),
                null, "plan")).isNotEmpty();
    }

    /* The page of a linked row gets no token from a standby, so it never connects. */
    @Test
    void theTokenRequestOfAnAuthorizedUserTakesTheDocumentsFromAWorker() throws Exception {
        try (DatabaseServer server = DatabaseServer.postgres()) {
            ApplicationContextRunner application = new ApplicationContextRunner()
                    .withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
                    .withBean(DocumentAuthorizer.class, () -> (user, id) -> Optional.of(DocumentRole.EDITOR)
                            .filter(role -> user.getName().equals("ada")))
                    .withPropertyValues("thalweg.tenant=acme", "thalweg.key=" + "k".repeat(32),
                            "thalweg.embedded.port=0",
                            "thalweg.embedded.database.url=" + server.url(), "thalweg.embedded.cluster.enabled=false");
            application.run(worker -> application.run(web -> {
                assertThatThrownBy(() -> requestToken(web, "stranger")).hasMessageContaining("no access");
                await().during(Duration.ofSeconds(3)).atMost(LIMIT).until(() -> standsBy(web) && !standsBy(worker));

                await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1)).until(() -> {
                    requestToken(web, "ada");
                    return !standsBy(web) && standsBy(worker);
                });
            }));
        }
    }
}
