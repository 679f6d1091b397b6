package dev.thalweg.spring.converted;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Converter;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.util.List;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.type.YesNoConverter;

/** An entity whose columns differ from its attributes. Its package has a converter for all texts. */
public final class Patients {
    private Patients() {}

    public static class Reversed implements AttributeConverter<String, String> {
        @Override
        public String convertToDatabaseColumn(String text) {
            return text == null ? null : new StringBuilder(text).reverse().toString();
        }

        @Override
        public String convertToEntityAttribute(String column) {
            return convertToDatabaseColumn(column);
        }
    }

    @Converter(autoApply = true)
    public static class AllReversed extends Reversed {}

    @Embeddable
    public static class Insurance {
        String policy;
    }

    @Entity(name = "Patient")
    public static class Patient {
        @Id
        long id;
        @Version
        int version;
        @Convert(converter = Reversed.class)
        String diagnosis;
        String report;
        String unlinked;
        @Convert(disableConversion = true)
        String ward;
        @Convert(disableConversion = true)
        @ColumnTransformer(read = "lower(phone)", write = "upper(?)")
        String phone;
        @Convert(converter = YesNoConverter.class)
        boolean admitted;
        Insurance insurance;
        @ElementCollection
        List<String> allergies;
    }
}
