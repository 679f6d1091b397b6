package dev.thalweg.spring.warned;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.DatabaseServer;
import dev.thalweg.spring.internal.rows.HotelApplication;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.Lob;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.hibernate.annotations.DynamicUpdate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;

/** Two links of the same tables start, and the log has one line for each probable mistake. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class StartWarningsTest {
    @Entity(name = "Parcel")
    static class Parcel {
        @Id
        long id;
        @Version
        int version;
        int pieces;
        @Column(columnDefinition = "numeric(8, 2)")
        Integer weight;
        @Lob
        String contents;
        @OneToMany
        @JoinColumn(name = "parcel")
        List<Label> labels;
        @OneToMany
        @JoinColumn(name = "parcel")
        List<Scan> scans;
        @OneToMany
        @JoinColumn(name = "parcel")
        List<Fee> fees;
    }

    @Entity(name = "Label")
    static class Label {
        @Id
        long id;
        String name;
    }

    @Entity(name = "Scan")
    static class Scan {
        @Id
        long id;
        String name;
    }

    @Entity(name = "Fee")
    @DynamicUpdate
    static class Fee {
        @Id
        long id;
        String name;
        @Column(columnDefinition = "numeric(8, 2)")
        Integer amount;
        @Lob
        String receipt;
    }

    record Child(@Identifier String id, String name) {}

    record Form(int pieces, List<Child> labels, List<Child> scans, List<Child> fees) {}

    private static final String UNVERSIONED = "$Label has neither @Version nor @DynamicUpdate";
    private static final String ROUNDED = "weight of the linked entity " + Parcel.class.getName()
            + " is a whole number";

    @EntityScan(basePackageClasses = StartWarningsTest.class)
    static class Links {
        private static RowLink link(String prefix) {
            return RowLink.of(prefix, DocumentType.of(parts -> parts.tree("form", TreeTypes.of("post", Form.class))),
                    Form.class, Parcel.class).readOnly("scans");
        }

        @Bean
        RowLink sent() {
            return link("sent-");
        }

        @Bean
        RowLink received() {
            return link("received-");
        }
    }

    private static void assertWarnings(CapturedOutput log, String database, String... expected) {
        int earlier = log.getAll().length();
        HotelApplication.start(Links.class, database).close();
        List<String> lines = log.getAll().substring(earlier).lines()
                .filter(line -> line.contains("WARN")).toList();
        assertThat(lines).hasSameSizeAs(expected);
        assertThat(expected).allSatisfy(words -> assertThat(lines).anyMatch(line -> line.contains(words)));
    }

    @Test
    void inH2(@TempDir Path folder, CapturedOutput log) {
        String file = "jdbc:h2:file:" + folder.resolve("tables");
        assertWarnings(log, file, UNVERSIONED, ROUNDED, "add ;WRITE_DELAY=0 to its URL");
        assertWarnings(log, file + ";WRITE_DELAY=0", UNVERSIONED, ROUNDED);
    }

    @Test
    void inPostgreSql(CapturedOutput log) throws IOException {
        try (DatabaseServer server = DatabaseServer.postgres()) {
            assertWarnings(log, server.url(), UNVERSIONED, ROUNDED,
                    "contents of the linked entity " + Parcel.class.getName() + " is a @Lob");
        }
    }
}
