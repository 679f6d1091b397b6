package org.example.customers;

import jakarta.persistence.*;
import jakarta.validation.constraints.*;

/** A person who works for a customer. */
@Entity
public class Contact {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    public Long id;

    @ManyToOne(optional = false)
    public Customer customer;

    @NotBlank
    @Size(max = 100)
    public String name;

    @NotBlank
    @Email
    @Size(max = 100)
    public String email;
}
