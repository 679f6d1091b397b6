package dev.thalweg.spring.converted;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Converter;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.Filter;
import org.hibernate.annotations.FilterDef;
import org.hibernate.annotations.ParamDef;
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

    public static class Days implements AttributeConverter<LocalDate, byte[]> {
        @Override
        public byte[] convertToDatabaseColumn(LocalDate day) {
            return day == null ? null : day.toString().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public LocalDate convertToEntityAttribute(byte[] column) {
            return column == null ? null : LocalDate.parse(new String(column, StandardCharsets.UTF_8));
        }
    }

    @Entity(name = "Bed")
    @FilterDef(name = "inUse", parameters = @ParamDef(name = "used", type = Boolean.class))
    @Filter(name = "inUse", condition = "used = :used")
    public static class Bed {
        @Id
        long id;
        int floor;
        boolean used;
    }

    @Entity(name = "Ward")
    @FilterDef(name = "ofClinic", parameters = @ParamDef(name = "clinic", type = Long.class))
    @Filter(name = "ofClinic", condition = "clinic = :clinic")
    public static class Ward {
        @Id
        long id;
        int floor;
        long clinic;
    }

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
        @Convert(converter = Days.class)
        LocalDate born;
        Insurance insurance;
        @ElementCollection
        List<String> allergies;
    }
}
