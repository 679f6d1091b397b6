package dev.thalweg.spring.hotel;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.JoinTable;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.PrePersist;
import jakarta.persistence.SecondaryTable;
import jakarta.persistence.Version;
import jakarta.validation.Valid;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.sql.Types;
import java.util.List;
import java.util.UUID;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.annotations.JdbcTypeCode;

/** Entities for the tests of hooks and constraints. They are in a package that the other applications do not scan. */
public final class Hotel {
    private Hotel() {}

    @Entity(name = "Room")
    public static class Room {
        @Id
        public long id;
        @OneToMany(mappedBy = "room")
        @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
        public List<Booking> bookings;
    }

    @Entity(name = "Booking")
    public static class Booking {
        @Id
        public long id;
        @ManyToOne
        public Room room;
        public int night;
        public String notes;
        @ElementCollection
        public List<String> wishes;
        @ManyToMany
        @JoinTable(name = "alternative", joinColumns = @JoinColumn(name = "booking"), inverseJoinColumns = @JoinColumn(name = "room"))
        public List<Room> alternatives;
        @ElementCollection
        public List<Charge> charges;
    }

    /** It has no {@code equals}. */
    @Embeddable
    public static class Charge {
        public String item;
        public Integer cents;
        @ManyToOne
        public Room place;
    }

    @Entity(name = "Guest")
    @Inheritance(strategy = InheritanceType.JOINED)
    public static class Guest {
        @Id
        long id;
        @Version
        int version;
        String name;
    }

    @Entity(name = "Company")
    public static class Company extends Guest {
        String vat;
    }

    @Entity(name = "Wing")
    @SecondaryTable(name = "wing_details")
    public static class Wing {
        @Id
        @JdbcTypeCode(Types.VARCHAR)
        UUID id;
        @Version
        int version;
        @Column(table = "wing_details")
        String name;
        @OneToMany(mappedBy = "wing", cascade = CascadeType.ALL, orphanRemoval = true)
        List<Fixture> fixtures;
    }

    @Entity(name = "Fixture")
    @Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
    public abstract static class Fixture {
        @Id
        long id;
        @Version
        int version;
        @ManyToOne
        Wing wing;
        public String name;
        public Integer place;
    }

    @Entity(name = "Lamp")
    public static class Lamp extends Fixture {}

    @Entity(name = "Sauna")
    public static class Sauna extends Fixture {}

    /** A group of constraints. */
    public interface Published {}

    @Embeddable
    public record Beds(@Min(value = 1, message = "too few") int adults,
            @Max(value = 2, message = "too many") int cots) {}

    @Entity(name = "Offer")
    public static class Offer {
        @Id
        long id;
        @Max(value = 30, message = "too high")
        int discount;
        @Pattern(regexp = "[A-Z]+", message = "needs capitals")
        @Size(max = 3, groups = Published.class, message = "too long")
        String code;
        int opens;
        int closes;
        @Valid
        Beds beds;
        @ElementCollection
        List<@Size(max = 3, message = "too long") String> tags;
        @Size(max = 1, message = "too many")
        @OneToMany(mappedBy = "offer", cascade = CascadeType.ALL)
        List<Extra> extras;
        @Pattern(regexp = ".*\\.")
        @Size(min = 5, max = 10, message = "too long")
        String terms;

        @AssertTrue(message = "closes too early")
        boolean isOrdered() {
            return opens <= closes;
        }
    }

    @Entity(name = "Extra")
    public static class Extra {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        @ManyToOne
        Offer offer;
        @NotBlank(message = "is missing")
        String title;
        @NotNull
        @Column(nullable = false)
        String code;

        @PrePersist
        void complete() {
            code = offer.code;
        }
    }
}
