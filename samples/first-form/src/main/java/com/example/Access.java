package com.example;

import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.core.Authentication;
import org.springframework.stereotype.Component;

@Component
record Access(JdbcClient sql) implements DocumentAuthorizer {
    @Override
    public Optional<DocumentRole> roleOf(Authentication user, String id) {
        return sql.sql("select id from offers where id = ?").param(id).query(String.class).optional()
                .map(found -> DocumentRole.EDITOR);
    }
}
