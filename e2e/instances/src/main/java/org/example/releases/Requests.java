package org.example.releases;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.Edit;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;

/** What all releases have in common. Ada and Grace edit, Vic views, and Cal comments. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class Requests {
    @Bean
    UserDetailsService users() {
        return name -> User.withUsername(name).password("{noop}secret").build();
    }

    @Bean
    DocumentAuthorizer access() {
        return new DocumentAuthorizer() {
            @Override
            public Optional<DocumentRole> roleOf(Authentication user, String documentId) {
                return Optional.of(Set.of("ada", "grace").contains(user.getName()) ? DocumentRole.EDITOR
                        : DocumentRole.VIEWER);
            }

            @Override
            public Set<String> writableParts(Authentication user, String documentId) {
                return user.getName().equals("cal") ? Set.of("comments") : Set.of();
            }
        };
    }

    static boolean includes(String id) {
        return id.startsWith("request-");
    }

    /** Only Grace changes the status. Unless the request is a draft, nothing else changes except the open parts. */
    static void check(Edit<?> edit, Enum<?> status, Set<String> open) {
        for (Change change : edit.changes()) {
            if (edit.userId().equals("backend") || open.contains(change.part())) {
                continue;
            }
            if (change.part().equals("header") && change.path().equals(List.of("status"))) {
                if (!edit.userId().equals("grace")) {
                    edit.reject("Only Grace changes the status");
                }
            } else if (!status.name().equals("DRAFT")) {
                edit.reject("Only a draft can be changed");
            }
        }
    }

    /** Returns the value of the first key that the fields have. */
    static String field(SharedMap fields, String... keys) {
        for (String key : keys) {
            JsonValue value = fields.get(key);
            if (value != null) {
                return value.toJson();
            }
        }
        return "none";
    }
}
