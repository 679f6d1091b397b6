package org.example.mvc;

import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hibernate.annotations.DynamicUpdate;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.format.annotation.NumberFormat;

/** Has an attribute of each type that a link supports. */
@Entity
@DynamicUpdate
class Sample {
    enum Size { SMALL, MEDIUM, LARGE }

    record Form(Optional<Boolean> optionalBoolean, boolean requiredBoolean, Optional<String> optionalText,
            String requiredText, Optional<Integer> optionalInt, int requiredInt, Optional<Long> optionalLong,
            Optional<String> longAsText, Optional<Short> optionalShort, Optional<Byte> optionalByte,
            Optional<Double> optionalDouble, Optional<Float> optionalFloat, Optional<BigDecimal> amount,
            Optional<BigDecimal> rate, Optional<BigDecimal> formattedAmount, Optional<BigInteger> bigInteger,
            Optional<Size> optionalEnum, Size requiredEnum, Optional<UUID> uuid, Optional<LocalDate> localDate,
            Optional<LocalDate> formattedDate, Optional<LocalDate> utilDate, Optional<LocalTime> localTime,
            Optional<LocalDateTime> localDateTime, Optional<YearMonth> yearMonth, Optional<Year> isoYear,
            Optional<Instant> instant, Optional<OffsetDateTime> offsetDateTime, Optional<ZonedDateTime> zonedDateTime,
            Optional<Long> reference, List<Long> referenceSet, List<String> textSet, List<Integer> intSet,
            List<Double> doubleSet, List<BigDecimal> amountSet, List<Size> enumSet, List<Boolean> booleanSet) {}

    @Id
    @GeneratedValue
    Long id;
    Boolean optionalBoolean;
    boolean requiredBoolean;
    String optionalText;
    String requiredText = "";
    Integer optionalInt;
    int requiredInt;
    Long optionalLong;
    Long longAsText;
    Short optionalShort;
    Byte optionalByte;
    Double optionalDouble;
    Float optionalFloat;
    BigDecimal amount;
    @Column(precision = 38, scale = 10)
    BigDecimal rate;
    @NumberFormat(pattern = "#,##0.00")
    BigDecimal formattedAmount;
    BigInteger bigInteger;
    @Enumerated(EnumType.STRING)
    Size optionalEnum;
    Size requiredEnum = Size.SMALL;
    UUID uuid;
    LocalDate localDate;
    @DateTimeFormat(pattern = "dd.MM.yyyy", fallbackPatterns = "yyyy-MM-dd")
    LocalDate formattedDate;
    @DateTimeFormat(iso = DateTimeFormat.ISO.DATE)
    Date utilDate;
    @Column(name = "time_of_day")
    LocalTime localTime;
    LocalDateTime localDateTime;
    YearMonth yearMonth;
    Year isoYear;
    Instant instant;
    OffsetDateTime offsetDateTime;
    ZonedDateTime zonedDateTime;
    @ManyToOne
    Label reference;
    @ManyToMany
    Set<Label> referenceSet = new HashSet<>();
    @ElementCollection
    Set<String> textSet = new HashSet<>();
    @ElementCollection
    Set<Integer> intSet = new HashSet<>();
    @ElementCollection
    Set<Double> doubleSet = new HashSet<>();
    @ElementCollection
    Set<BigDecimal> amountSet = new HashSet<>();
    @ElementCollection
    Set<Size> enumSet = new HashSet<>();
    @ElementCollection
    Set<Boolean> booleanSet = new HashSet<>();
}
