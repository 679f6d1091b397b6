package org.example.customers;

import jakarta.persistence.*;

/** A group of customers, which gives them a discount in percent. */
@Entity
public class Label {
    @Id
    private Long id;

    private String name;

    private int discount;

    public Long getId() {
        return id;
    }

    public String getName() {
        return name;
    }

    public int getDiscount() {
        return discount;
    }
}
