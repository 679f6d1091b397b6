package org.example.mvc;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import java.time.LocalDate;

/** A child row of a customer. */
@Entity
class Contact {
    @Id
    @GeneratedValue
    public Long id;
    @ManyToOne
    public Customer customer;
    public String name;
    public String department;
    public LocalDate joined;
    public boolean newsletter;
}
