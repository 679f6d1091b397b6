package org.example.customers;

import jakarta.persistence.*;
import jakarta.validation.constraints.*;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A company that buys on account. */
@Entity
public class Customer {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;

    @Version
    private long version;

    @NotBlank
    @Size(max = 100)
    private String name;

    @NotBlank
    @Size(max = 100)
    private String city;

    @Pattern(regexp = "\\+?[0-9 ]{6,20}", message = "must be a number such as +44 113 496 0100")
    private String phone;

    @PositiveOrZero
    @Max(1_000_000)
    private BigDecimal creditLimit;

    private BigDecimal balance;

    private int discount;

    private LocalDate contractStart;

    private LocalDate contractEnd;

    @ManyToMany
    private Set<Label> labels = new HashSet<>();

    @Size(max = 20_000)
    private String notes;

    /** HTML. */
    @Size(max = 200_000)
    private String description;

    @OneToMany(mappedBy = "customer", cascade = CascadeType.ALL, orphanRemoval = true)
    private List<Contact> contacts = new ArrayList<>();

    public Long getId() {
        return id;
    }

    public String getName() {
        return name;
    }

    public String getCity() {
        return city;
    }

    public String getPhone() {
        return phone;
    }

    public BigDecimal getCreditLimit() {
        return creditLimit;
    }

    public BigDecimal getBalance() {
        return balance;
    }

    public int getDiscount() {
        return discount;
    }

    public void setDiscount(int discount) {
        this.discount = discount;
    }

    public LocalDate getContractStart() {
        return contractStart;
    }

    public LocalDate getContractEnd() {
        return contractEnd;
    }

    public String getNotes() {
        return notes;
    }

    /** Returns whether the contract has no dates, or a start and a later end. */
    public boolean hasValidContract() {
        return contractStart == null ? contractEnd == null : contractEnd != null && contractEnd.isAfter(contractStart);
    }

    public String getDescription() {
        return description;
    }

    public Set<Label> getLabels() {
        return labels;
    }
}
