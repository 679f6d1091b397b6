package dev.thalweg.spring.internal.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.converted.Patients;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.domain.EntityScan;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;

/** Documents have the plain text of attributes that the table encrypts. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ConvertedAttributesTest {
    record Insurance(String policy) {}

    record PatientForm(String diagnosis, String ward, String phone, boolean admitted, Insurance insurance,
            List<String> allergies) {}

    private static final DocumentType<?> TYPE = DocumentType.of(parts -> List.of(
            parts.tree("form", TreeTypes.of("clinic", PatientForm.class)), parts.object("report", SharedString.TYPE)));

    @EntityScan(basePackageClasses = Patients.class)
    static class Links {
        @Bean
        RowLink patients() {
            return RowLink.of("patient-", TYPE, PatientForm.class, Patients.Patient.class).text("report");
        }

        @Bean
        RowLink visits() {
            return RowLink.of("visit-", TYPE, PatientForm.class, Patients.Patient.class);
        }
    }

    @Test
    void theStartWarnsOnceOfEachLinkedTextThatTheTableStoresDifferently(CapturedOutput log) {
        HotelApplication.start(Links.class, "jdbc:h2:mem:converted").close();
        assertThat(Pattern.compile("WARN.*\\$Patient\\.(\\S+) has a converter.*plain text").matcher(log).results()
                .map(warning -> warning.group(1)))
                .containsExactlyInAnyOrder("diagnosis", "phone", "insurance.policy", "allergies", "report");
    }
}
