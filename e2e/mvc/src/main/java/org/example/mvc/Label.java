package org.example.mvc;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** What references lead to. */
@Entity
class Label {
    @Id
    Long id;

    @Override
    public String toString() {
        return id.toString();
    }
}
