package org.example.mvc;

import dev.thalweg.jvm.tree.Identifier;
import jakarta.persistence.CascadeType;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.annotations.DynamicUpdate;

/** What the whole pages edit. Each journey begins with these values. */
@Entity
@DynamicUpdate
class Customer {
    record Form(String name, String country, Optional<String> city, Optional<String> carrier, Optional<String> street,
            Optional<String> phone, Optional<String> fax, Optional<String> code, Optional<String> invoice, int quantity,
            BigDecimal price, BigDecimal total, Optional<LocalDate> ordered, Optional<LocalDate> due,
            Optional<Long> supplierId, Optional<String> supplier, boolean delivered, boolean active, String plan,
            List<String> markets, List<ContactRow> contacts) {}

    record ContactRow(@Identifier String id, String name, Optional<String> department, Optional<LocalDate> joined,
            boolean newsletter) {}

    @Id
    @GeneratedValue
    public Long id;
    public String name = "Acme";
    public String country = "DE";
    public String city = "Bonn";
    public String carrier = "Post";
    public String street = "Mill Lane";
    public String phone = "0301234567";
    public String fax = "0307654321";
    public String code = "AC1";
    public String invoice;
    public int quantity = 2;
    public BigDecimal price = new BigDecimal("12.50");
    public BigDecimal total = new BigDecimal("25.00");
    public LocalDate ordered = LocalDate.of(2031, 3, 10);
    public LocalDate due = LocalDate.of(2031, 4, 10);
    public Long supplierId = 1L;
    public String supplier = "Alder";
    public boolean delivered;
    public boolean active = true;
    public String plan = "basic";
    @ElementCollection
    public Set<String> markets = new HashSet<>(Set.of("DE"));
    @OneToMany(mappedBy = "customer", cascade = CascadeType.ALL, orphanRemoval = true)
    @OrderBy("id")
    public List<Contact> contacts = new ArrayList<>();
}
