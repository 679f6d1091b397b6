package com.example;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Positive;
import java.math.BigDecimal;

@Entity
public class Product {
    @Id @GeneratedValue public Long id;
    @Version public long version;
    @NotBlank public String name;
    @Positive public BigDecimal price;
    @Column(columnDefinition = "text") public String description;

    public String getName() {
        return name;
    }

    public BigDecimal getPrice() {
        return price;
    }
}
