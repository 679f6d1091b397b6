package dev.thalweg.spring.hidden;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.io.Serializable;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.CompositeType;
import org.hibernate.annotations.Formula;
import org.hibernate.annotations.Immutable;
import org.hibernate.annotations.JavaType;
import org.hibernate.annotations.JdbcType;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.annotations.Subselect;
import org.hibernate.annotations.Type;
import org.hibernate.metamodel.spi.ValueAccess;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.StringJavaType;
import org.hibernate.type.descriptor.jdbc.VarcharJdbcType;
import org.hibernate.usertype.CompositeUserType;
import org.hibernate.usertype.UserType;

/** An entity with each place at which an application can encrypt, and with similar attributes that are harmless. */
final class Vault {
    private Vault() {}

    private static String reverse(String text) {
        return text == null ? null : new StringBuilder(text).reverse().toString();
    }

    public static class Cipher implements UserType<String> {
        @Override
        public int getSqlType() {
            return Types.VARCHAR;
        }

        @Override
        public Class<String> returnedClass() {
            return String.class;
        }

        @Override
        public String nullSafeGet(ResultSet row, int position, WrapperOptions options) throws SQLException {
            return reverse(row.getString(position));
        }

        @Override
        public void nullSafeSet(PreparedStatement statement, String value, int position, WrapperOptions options)
                throws SQLException {
            statement.setString(position, reverse(value));
        }

        @Override
        public String deepCopy(String value) {
            return value;
        }

        @Override
        public boolean isMutable() {
            return false;
        }
    }

    public static class Days implements UserType<DayOfWeek> {
        @Override
        public int getSqlType() {
            return Types.VARCHAR;
        }

        @Override
        public Class<DayOfWeek> returnedClass() {
            return DayOfWeek.class;
        }

        @Override
        public DayOfWeek deepCopy(DayOfWeek value) {
            return value;
        }

        @Override
        public boolean isMutable() {
            return false;
        }
    }

    @SuppressWarnings("serial")
    public static class OwnJdbcType extends VarcharJdbcType {}

    @SuppressWarnings("serial")
    public static class OwnJavaType extends StringJavaType {}

    public static class Reversed implements AttributeConverter<String, String> {
        @Override
        public String convertToDatabaseColumn(String text) {
            return reverse(text);
        }

        @Override
        public String convertToEntityAttribute(String column) {
            return reverse(column);
        }
    }

    public record Card(String digits) implements Serializable {}

    public static class CardCipher implements CompositeUserType<Card> {
        public static class Columns {
            String digits;
        }

        @Override
        public Object getPropertyValue(Card card, int property) {
            return reverse(card.digits);
        }

        @Override
        public Card instantiate(ValueAccess values) {
            return new Card(reverse(values.getValue(0, String.class)));
        }

        @Override
        public Class<?> embeddable() {
            return Columns.class;
        }

        @Override
        public Class<Card> returnedClass() {
            return Card.class;
        }

        @Override
        public boolean equals(Card one, Card other) {
            return Objects.equals(one, other);
        }

        @Override
        public int hashCode(Card card) {
            return card.hashCode();
        }

        @Override
        public Card deepCopy(Card card) {
            return card;
        }

        @Override
        public boolean isMutable() {
            return false;
        }

        @Override
        public Serializable disassemble(Card card) {
            return card;
        }

        @Override
        public Card assemble(Serializable cached, Object owner) {
            return (Card) cached;
        }

        @Override
        public Card replace(Card detached, Card managed, Object owner) {
            return detached;
        }
    }

    @Embeddable
    static class Bank {
        @Type(Cipher.class)
        String account;
        String holder;
        String city;
    }

    @Entity(name = "Safe")
    static class Safe {
        @Id
        long id;
        @Type(Cipher.class)
        String userType;
        @JdbcType(OwnJdbcType.class)
        String jdbcType;
        @JavaType(OwnJavaType.class)
        String javaType;
        @Embedded
        @CompositeType(CardCipher.class)
        Card card;
        @Embedded
        @Convert(attributeName = "holder", converter = Reversed.class)
        Bank bank;
        @ElementCollection
        @Type(Cipher.class)
        List<String> typedCodes;
        @ElementCollection
        @Convert(converter = Reversed.class)
        List<String> convertedCodes;
        @ElementCollection
        @ColumnTransformer(read = "lower(transformed_codes)", write = "upper(?)")
        List<String> transformedCodes;
        @Formula("utf8tostring(decrypt('AES', X'00', stringtoutf8(note)))")
        String decrypted;

        @Formula("upper(note)")
        String calculated;
        @Type(Days.class)
        DayOfWeek weekday;
        @JdbcTypeCode(SqlTypes.LONGVARCHAR)
        String note;
        UUID token;
        Instant opened;
        Duration lease;
    }

    @Entity(name = "Opened")
    @Immutable
    @Subselect("select id, utf8tostring(decrypt('AES', X'00', stringtoutf8(note))) as name from safe")
    static class Opened {
        @Id
        long id;
        String name;
    }
}
