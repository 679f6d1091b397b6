package dev.thalweg.spring.released;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import dev.thalweg.spring.test.TestClients;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.Temporal;
import jakarta.persistence.TemporalType;
import jakarta.persistence.Version;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.access.AccessDeniedException;

/** The application with which release 44f21930 has stored its linked rows and texts. Keep its link and entities as they are. */
@ImportAutoConfiguration({ThalwegAutoConfiguration.class, DataSourceAutoConfiguration.class,
    HibernateJpaAutoConfiguration.class, ValidationAutoConfiguration.class})
@EntityScan
@Import(TestClients.class)
class Workshop {
    static final DocumentType<Sheet> TYPE = DocumentType.of(parts -> new Sheet(
            parts.tree("form", TreeTypes.of("workshop", RepairForm.class)), parts.object("notes", SharedString.TYPE),
            parts.object("report", SharedString.TYPE), Comments.in(parts, "comments")));

    record RepairForm(String title, String phone, @Nullable String serial, @Nullable Instant received,
            @Nullable LocalDate due, List<Long> tools, List<String> tags) {}

    record Sheet(TypedTree<RepairForm> form, SharedString notes, SharedString report, Comments comments) {}

    @Entity(name = "Repair")
    static class Repair {
        @Id
        long id;
        @Version
        int version;
        boolean closed;
        @NotBlank(message = "is missing")
        String title;
        @Pattern(regexp = "\\d+", message = "needs digits")
        String phone;
        Long serial;
        @Column(columnDefinition = "timestamp with time zone")
        Date received;
        @Temporal(TemporalType.DATE)
        Date due;
        @ManyToMany
        Set<Tool> tools;
        @ElementCollection
        List<String> tags;
        @Column(length = 10_000)
        String notes;
        @Column(length = 10_000)
        String report;
    }

    @Entity(name = "Tool")
    static class Tool {
        @Id
        long id;
    }

    @Bean
    DocumentAuthorizer access() {
        return (user, id) -> Optional.of(DocumentRole.EDITOR);
    }

    @Bean
    RowLink repairs() {
        return RowLink.of("repair-", TYPE, RepairForm.class, Repair.class).text("notes").html("report")
                .allowReference("tools", Tool.class, (tool, write) -> true)
                .around(Repair.class, (repair, edit, write) -> {
                    if (repair.closed) {
                        throw new AccessDeniedException("closed");
                    }
                    edit.run();
                });
    }

    static ConfigurableApplicationContext start(Path documents, String database, String... properties) {
        return new SpringApplicationBuilder(Workshop.class).web(WebApplicationType.NONE)
                .properties("spring.config.name=none", "spring.main.banner-mode=off", "logging.level.root=error",
                        "spring.jpa.hibernate.ddl-auto=none", "thalweg.tenant=workshop", "thalweg.embedded.port=0")
                .properties(Map.of("spring.datasource.url", database, "thalweg.embedded.data", documents.toString()))
                .properties(properties).run();
    }
}
