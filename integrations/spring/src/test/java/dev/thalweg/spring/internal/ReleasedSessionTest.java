package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.internal.LoginId;
import dev.thalweg.server.auth.internal.Revocation;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockHttpSession;

/** The sessions that releases have stored outlast the deployment. */
class ReleasedSessionTest {
    private static final String PREFIX = "thalweg.login.";

    private static JsonObject stored(String release) throws Exception {
        return (JsonObject) JsonValue.parse(Files
                .readString(Path.of(System.getProperty("thalweg.root"), "e2e/released/data", release, "session.json")));
    }

    static ThalwegProperties properties() {
        return new Binder(new MapConfigurationPropertySource(
                Map.of("thalweg.tenant", "customers", "thalweg.embedded.in-memory", "true")))
                .bindOrCreate("thalweg", ThalwegProperties.class);
    }

    @Test
    void itsEndRevokesItsTokens() throws Exception {
        JsonObject attributes = stored("be4556f3");
        String name = attributes.name(0);
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.getSession().setAttribute(name, attributes.string(name));
        List<Revocation.Target> ended = new ArrayList<>();

        new SessionLogins(null, null, ended::add).doFilter(request, new MockHttpServletResponse(),
                (watched, response) -> ((HttpServletRequest) watched).getSession().invalidate());

        assertThat(ended).containsExactly(
                new Revocation.Target("ada", "customers", "", name.substring(PREFIX.length())));
    }

    @Test
    void oneOfSpringSessionKeepsTheLoginIdThatFollowedALogout() throws Exception {
        JsonObject stored = stored("e9a8f026d");
        long created = Long.parseLong(stored.string("created"));
        MockHttpSession session = new MockHttpSession(null, stored.string("id")) {
            @Override
            public long getCreationTime() {
                return created;
            }
        };
        JsonObject attributes = stored.object("attributes");
        for (int i = 0; i < attributes.size(); i++) {
            session.setAttribute(attributes.name(i), attributes.string(attributes.name(i)));
        }
        String id = Collections.list(session.getAttributeNames()).stream().filter(name -> name.startsWith(PREFIX))
                .findAny().orElseThrow().substring(PREFIX.length());
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.setSession(session);
        request.setAttribute("org.springframework.session.SessionRepository", new Object());
        List<Revocation.Target> ended = new ArrayList<>();
        SessionLogins logins = new SessionLogins(properties(), null, ended::add);
        var grant = new DocumentTokens.Grant("customers", JsonObject.of("id", JsonValue.of("ada")), List.of(),
                new TokenIssuer("customers", "a key that is only for this test"));

        logins.doFilter(request, new MockHttpServletResponse(), (watched, response) -> {
            assertThat(assertDoesNotThrow(() -> logins.of(grant))).isEqualTo(new LoginId(id));
            session.invalidate();
        });

        assertThat(ended).containsExactly(new Revocation.Target("ada", "customers", "", id));
    }
}
