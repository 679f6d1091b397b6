package org.example.articles;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Version;
import java.util.ArrayList;
import java.util.List;

@Entity
class Article {
    @Id
    @GeneratedValue
    Long id;
    @Version
    long version;
    String tenant;
    String title = "Floods";
    String teaser = "";
    @Column(length = 100_000)
    String body = "<p>The river rose</p>";
    @OneToMany(mappedBy = "article", cascade = CascadeType.ALL)
    List<Source> sources = new ArrayList<>();

    @Entity(name = "Source")
    static class Source {
        @Id
        @GeneratedValue
        Long id;
        @ManyToOne
        Article article;
        String label;
    }
}
