package dev.thalweg.spring.depot;

import jakarta.persistence.CascadeType;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Version;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.List;

/** Entities with unusual keys, types and classes. They are in a package that the other applications do not scan. */
public final class Depot {
    private Depot() {}

    @Entity(name = "Part")
    public static class Part {
        @Id
        String id;
        @Version
        int version;
        String title;
        char grade;
        Character shelf;
        Duration assembly;
        @OneToMany(mappedBy = "part", cascade = CascadeType.ALL, orphanRemoval = true)
        List<Supply> supplies;
        @OneToMany(mappedBy = "part", cascade = CascadeType.ALL, orphanRemoval = true)
        List<Inspection> inspections;
    }

    @Entity(name = "Bin")
    public static class Bin {
        @Id
        long id;
        @Version
        int version;
        String code;
        @Positive
        public int capacity;
        @ElementCollection
        List<@Size(min = 2) String> labels;
    }

    @Entity(name = "Supply")
    public static class Supply {
        @Id
        @GeneratedValue
        Long id;
        @ManyToOne
        Part part;
        String label;
    }

    @Entity(name = "Express")
    public static class Express extends Supply {}

    @Entity(name = "Inspection")
    public abstract static class Inspection {
        @Id
        @GeneratedValue
        Long id;
        @ManyToOne
        Part part;
        String label;
    }

    @Entity(name = "Weighing")
    public static class Weighing extends Inspection {}
}
