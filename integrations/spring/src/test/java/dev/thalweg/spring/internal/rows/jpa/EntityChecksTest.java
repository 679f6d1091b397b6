package dev.thalweg.spring.internal.rows.jpa;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.converted.Patients;
import dev.thalweg.spring.internal.rows.HotelApplication;
import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.LinkThreads;
import dev.thalweg.spring.internal.rows.LinkedTables;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.context.ConfigurableApplicationContext;

/** Links that would show what their entities protect. */
@Tag("slow")
class EntityChecksTest {
    record Insurance(String policy) {}

    record PatientForm(String diagnosis, String ward, String phone, boolean admitted, LocalDate born,
            Insurance insurance, List<String> allergies) {}

    record Place(int floor) {}

    private static final DocumentType<?> PATIENT = DocumentType.of(parts -> List.of(
            parts.tree("form", TreeTypes.of("clinic", PatientForm.class)), parts.object("report", SharedString.TYPE)));
    private static final DocumentType<?> PLACE = DocumentType
            .of(parts -> parts.tree("form", TreeTypes.of("clinic", Place.class)));

    @EntityScan(basePackageClasses = Patients.class)
    static class Entities {}

    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void startApplication() {
        application = HotelApplication.start(Entities.class, "jdbc:h2:mem:converted");
    }

    @AfterAll
    static void stopApplication() {
        application.close();
    }

    private static void start(RowLink link) {
        LinkThreads threads = new LinkThreads(null);
        try {
            new LinkedTables(LinkDefinition.of(link), application, threads, 1000);
        } finally {
            threads.close();
        }
    }

    @Test
    void eachAttributeThatItsColumnMayEncryptMustBeNamed() {
        RowLink link = RowLink.of("patient-", PATIENT, PatientForm.class, Patients.Patient.class).text("report");
        assertThatIllegalArgumentException().isThrownBy(() -> start(link)).withMessageEndingWith(
                "allowPlainText(\"allergies\", \"born\", \"diagnosis\", \"insurance.policy\", \"phone\", \"report\")");

        RowLink most = link.allowPlainText("allergies", "born", "insurance", "phone", "report");
        assertThatIllegalArgumentException().isThrownBy(() -> start(most))
                .withMessageEndingWith("allowPlainText(\"diagnosis\")");
        assertThatNoException().isThrownBy(() -> start(most.allowPlainText("diagnosis")));
    }

    @Test
    void aScopeIsNotEnoughForAFilterThatSelectsTheTenant() {
        RowLink wards = RowLink.of("ward-", PLACE, Place.class, Patients.Ward.class)
                .tenantScope((tenant, work) -> work.run());
        assertThatIllegalArgumentException().isThrownBy(() -> start(wards))
                .withMessageContainingAll("@Filter ofClinic", "tenantAttribute");
        assertThatNoException().isThrownBy(() -> start(wards.tenantAttribute("clinic")));
        RowLink beds = RowLink.of("bed-", PLACE, Place.class, Patients.Bed.class)
                .tenantScope((tenant, work) -> work.run());
        assertThatIllegalArgumentException().isThrownBy(() -> start(beds)).withMessageContaining("@Filter inUse");
        assertThatNoException().isThrownBy(() -> start(beds.allowBypassing("inUse")));
    }
}
