package dev.thalweg.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.server.auth.internal.Revocation;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/** A session that release be4556f3 has stored outlasts the deployment. */
class ReleasedSessionTest {
    @Test
    void itsEndRevokesItsTokens() throws Exception {
        JsonObject attributes = (JsonObject) JsonValue.parse(Files
                .readString(Path.of(System.getProperty("thalweg.root"), "e2e/released/data/be4556f3/session.json")));
        String name = attributes.name(0);
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.getSession().setAttribute(name, attributes.string(name));
        List<Revocation.Target> ended = new ArrayList<>();

        new SessionLogins(null, null, ended::add).doFilter(request, new MockHttpServletResponse(),
                (watched, response) -> ((HttpServletRequest) watched).getSession().invalidate());

        assertThat(ended).containsExactly(
                new Revocation.Target("ada", "customers", "", name.substring("thalweg.login.".length())));
    }
}
