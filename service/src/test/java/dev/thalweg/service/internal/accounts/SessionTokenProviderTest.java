package dev.thalweg.service.internal.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SessionTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that log in and edit documents. */
class SessionTokenProviderTest {
    @TempDir
    Path folder;

    private static ThalwegClient client(TestService service, String name) {
        return ThalwegClient.at(ServiceEndpoint.at(service.address(), "acme"), SessionTokenProvider
                .login(service.address(), TestService.email(name), TestService.PASSWORD).join());
    }

    private static JsonValue value(SharedDocument<SharedMap> document, String key) {
        return document.read(map -> map.get(key));
    }

    @Test
    void membersEditAndAViewerReads() throws Exception {
        try (TestService service = new TestService(folder, AccountOptions.DEFAULT)) {
            service.tenant("acme", service.user("Ada"), "member", service.user("Bob"), "member", service.user("Eve"),
                    "viewer");
            try (ThalwegClient ada = client(service, "Ada");
                    ThalwegClient bob = client(service, "Bob");
                    ThalwegClient eve = client(service, "Eve")) {
                SharedDocument<SharedMap> hers = ada.open("doc").join();
                hers.edit(map -> map.set("ada", JsonValue.of(1)));
                hers.synced().join();
                SharedDocument<SharedMap> his = bob.open("doc").join();
                his.edit(map -> map.set("bob", JsonValue.of(2)));
                his.synced().join();
                SharedDocument<SharedMap> viewed = eve.open("doc").join();
                await().until(() -> JsonValue.of(2).equals(value(viewed, "bob")));
                try {
                    viewed.edit(map -> map.set("eve", JsonValue.of(3)));
                } catch (IllegalStateException readOnly) {
                    // Also a way to reject it.
                }
                his.edit(map -> map.set("last", JsonValue.of(4)));
                await().until(() -> JsonValue.of(4).equals(value(hers, "last")));
                assertThat(value(hers, "eve")).isNull();
                assertThat(value(his, "eve")).isNull();
                assertThatThrownBy(() -> eve.open("new").join()).hasCauseInstanceOf(ServiceException.class);
            }
        }
    }

    @Test
    void reportsAWrongPassword() throws Exception {
        try (TestService service = new TestService(folder, AccountOptions.DEFAULT)) {
            assertThatThrownBy(() -> SessionTokenProvider.login(service.address(), "ada@example.org", "wrong").join())
                    .hasCauseInstanceOf(ServiceException.class)
                    .hasMessageContaining("Wrong email address or password");
        }
    }
}
