package org.example.practice;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import jakarta.persistence.CascadeType;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.AnonymousAuthenticationFilter;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Release 1 or 2 of a German application with one record, as the property {@code release} says. */
@SpringBootApplication
@RestController
class Practice {
    @Entity(name = "Vet")
    static class Vet {
        @Id
        long id;
        String lastName;
        String pager;
        String room;
        String notes;
        Long hours;
        int balance;
        @ElementCollection
        Set<Integer> specialties;
        @OneToMany(cascade = CascadeType.ALL)
        @JoinColumn(name = "vet")
        @OrderBy("id")
        List<Shift> shifts;
    }

    @Entity(name = "Shift")
    static class Shift {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        String title;
        String place;
    }

    interface First {
        record ShiftForm(@Identifier String id, String title) {}

        record Form(String lastName, String pager, Long hours, int balance, List<Integer> specialties,
                List<ShiftForm> shifts) {}
    }

    interface Second {
        record ShiftForm(@Identifier String id, String title, Optional<String> place) {}

        record Form(String lastName, String room, String hours, int balance, List<Integer> specialties,
                List<ShiftForm> shifts) {}
    }

    private final boolean isFirst;
    private final JdbcClient database;

    Practice(@Value("${release}") int release, JdbcClient database) {
        isFirst = release == 1;
        this.database = database;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Practice.class, arguments).getBean(Practice.class).migrate();
        System.out.println("Ready");
    }

    private void migrate() {
        database.sql(isFirst ? """
                insert into vet (id, last_name, pager, hours, balance, notes) values (1, 'Berg', '17', 30, 100, 'Neu');
                insert into shift (vet, title) values (1, 'Montag')""" : """
                update vet set room = 'A1', balance = 250;
                update shift set place = 'Nord'""").update();
    }

    @Bean
    RowLink vets() {
        Class<? extends Record> record = isFirst ? First.Form.class : Second.Form.class;
        var type = DocumentType.of(parts -> List.of(parts.tree("form", TreeTypes.of("practice", record)),
                parts.object("notes", SharedString.TYPE)));
        return RowLink.of("vet-", type, record, Vet.class).text("notes").readOnly("balance");
    }

    @Bean
    static DocumentAuthorizer access() {
        return (user, id) -> Optional.of(DocumentRole.EDITOR);
    }

    @Bean
    static SecurityFilterChain security(HttpSecurity http) {
        return http.addFilterBefore((request, response, chain) -> {
            SecurityContextHolder.getContext()
                    .setAuthentication(UsernamePasswordAuthenticationToken.authenticated("ada", "", List.of()));
            chain.doFilter(request, response);
        }, AnonymousAuthenticationFilter.class).build();
    }

    @GetMapping(path = "/vet", produces = MediaType.TEXT_HTML_VALUE)
    String page() {
        return """
                <!doctype html><html lang="de"><meta charset="utf-8"><link rel="icon" href="data:,">
                <script src="/press/webjars/thalweg/document.js"></script>
                <link rel="stylesheet" href="/press/webjars/thalweg/elements.css">
                <thalweg-status></thalweg-status>
                <thalweg-document name="vet-1">
                  <form method="dialog"><h1><output name="lastName"></output></h1></form>
                  <form method="dialog">
                    <label>Nachname <input name="lastName"></label> %s
                    <label>Stunden <input name="hours"></label> <label>Saldo <output name="balance"></output></label>
                    <label>Notizen <textarea name="notes"></textarea></label>
                    <fieldset><legend>Dienste</legend><div data-rows="shifts"><template>
                      <p><label>Tag <input name="title"></label> %s</p>
                    </template></div></fieldset>
                  </form>
                  <form method="dialog" id="skills">
                    <fieldset><legend>Fachgebiete</legend>
                      <label><input type="checkbox" name="specialties" value="1"> Chirurgie</label>
                      <label><input type="checkbox" name="specialties" value="2"> Radiologie</label>
                    </fieldset>
                    <button data-thalweg-save>Speichern</button>
                  </form>
                  <thalweg-history></thalweg-history>
                </thalweg-document>""".formatted(isFirst ? "" : "<label>Raum <input name=room></label>",
                isFirst ? "" : "<label>Ort <input name=place></label>");
    }

    @GetMapping("/rows/1")
    String row() {
        return database.sql("select concat_ws('|', last_name, pager, room, hours, balance, notes, title, place)"
                + " from vet, shift").query(String.class).single();
    }
}
