package com.example;

import com.example.Offer.Fields;
import com.example.Offer.Status;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTexts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.web.bind.annotation.*;

@RestController
record Offers(ThalwegClient thalweg, JdbcClient sql, Access access) {
    record Row(String id, String owner, String title) {}

    @GetMapping("/api/session")
    Map<String, String> session(Authentication user, CsrfToken csrf) {
        return Map.of("user", user.getName(), "csrf", csrf.getToken());
    }

    @GetMapping("/api/offers")
    List<Row> list(Authentication user) {
        return sql.sql("select * from offers order by title").query(Row.class).list().stream()
                .filter(row -> access.roleOf(user, row.id()).isPresent()).toList();
    }

    @PostMapping("/api/offers")
    Row create(Authentication user) {
        var row = new Row(UUID.randomUUID().toString(), user.getName(), "New offer");
        thalweg.open(row.id(), Offer.TYPE, offer -> {
            offer.fields().initialize(new Fields(row.title(), Status.DRAFT, Optional.empty(), List.of()));
            RichTexts.setMarkdown(offer.terms().collaborative(), "Payment is due within **30 days**.");
        }).join().close();
        sql.sql("insert into offers values (?, ?, ?)").params(row.id(), row.owner(), row.title()).update();
        return row;
    }
}
