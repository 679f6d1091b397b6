package org.example.customers;

import jakarta.persistence.*;
import jakarta.validation.constraints.*;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** A company that buys on account. */
@Entity
public class Customer {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    public Long id;

    @Version
    public long version;

    @NotBlank
    @Size(max = 100)
    public String name;

    @NotBlank
    @Size(max = 100)
    public String city;

    @Pattern(regexp = "\\+?[0-9 ]{6,20}", message = "must be a number such as +44 113 496 0100")
    public String phone;

    @PositiveOrZero
    @Max(1_000_000)
    public BigDecimal creditLimit;

    public BigDecimal balance;

    @OneToMany(mappedBy = "customer", cascade = CascadeType.ALL, orphanRemoval = true)
    public List<Contact> contacts = new ArrayList<>();
}
