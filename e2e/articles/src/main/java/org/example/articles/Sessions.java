package org.example.articles;

import jakarta.servlet.http.HttpSession;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Gives sessions a timeout of seconds. Tomcat rounds that of Spring Boot's property up to a minute. */
@RestController
class Sessions {
    private final Map<String, HttpSession> sessions = new ConcurrentHashMap<>();

    /** Returns the id of the caller's session. */
    @GetMapping("/rows/session/timeout/{seconds}")
    String shorten(@PathVariable int seconds, HttpSession session) {
        session.setMaxInactiveInterval(seconds);
        sessions.put(session.getId(), session);
        return session.getId();
    }

    @GetMapping("/rows/session/{id}/expired")
    boolean hasExpired(@PathVariable String id) {
        HttpSession session = sessions.get(id);
        try {
            return System.currentTimeMillis() - session.getLastAccessedTime() > session.getMaxInactiveInterval() * 1000L;
        } catch (IllegalStateException invalidated) {
            return true;
        }
    }
}
