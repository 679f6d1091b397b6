package dev.thalweg.spring.hidden;

import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.DiscriminatorValue;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityListeners;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.JoinTable;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.PostLoad;
import jakarta.persistence.Transient;
import jakarta.persistence.Version;
import java.util.List;
import java.util.Set;
import org.hibernate.annotations.Filter;
import org.hibernate.annotations.FilterDef;
import org.hibernate.annotations.FilterJoinTable;
import org.hibernate.annotations.HQLSelect;
import org.hibernate.annotations.Immutable;
import org.hibernate.annotations.ParamDef;
import org.hibernate.annotations.SQLDelete;
import org.hibernate.annotations.SQLJoinTableRestriction;
import org.hibernate.annotations.SQLRestriction;
import org.hibernate.annotations.SQLSelect;
import org.hibernate.annotations.SoftDelete;
import org.hibernate.annotations.Subselect;

/** Entities that hide the rows whose column {@code hidden} is true, each in another way. Tests link one list at a time. */
final class Archive {
    private Archive() {}

    @MappedSuperclass
    abstract static class Item {
        @Id
        long id;
        @Version
        int version;
        String name;
        @Column(insertable = false, updatable = false)
        Boolean hidden;
    }

    @Entity(name = "Box")
    @FilterDef(name = "always", defaultCondition = "hidden = false", autoEnabled = true)
    @FilterDef(name = "onRequest", defaultCondition = "hidden = false")
    static class Box extends Item {
        @OneToMany
        @JoinColumn(name = "box")
        List<Restricted> restricted;
        @OneToMany
        @JoinColumn(name = "box")
        @SQLRestriction("hidden = false")
        List<Plain> restrictedList;
        @OneToMany
        @JoinTable(name = "box_plain", joinColumns = @JoinColumn(name = "box"), inverseJoinColumns = @JoinColumn(name = "id"))
        @SQLJoinTableRestriction("id < 2")
        List<Plain> restrictedJoin;
        @OneToMany
        @JoinColumn(name = "box")
        List<Soft> soft;
        @OneToMany
        @JoinColumn(name = "box")
        List<Automatic> automatic;
        @OneToMany
        @JoinColumn(name = "box")
        @Filter(name = "always")
        List<Plain> automaticList;
        @OneToMany
        @JoinTable(name = "box_other", joinColumns = @JoinColumn(name = "box"), inverseJoinColumns = @JoinColumn(name = "id"))
        @FilterJoinTable(name = "always", condition = "id < 2")
        List<Plain> automaticJoin;
        @OneToMany(mappedBy = "owner")
        List<Letter> discriminated;

        @ManyToMany
        @JoinTable(name = "box_restricted", joinColumns = @JoinColumn(name = "box"), inverseJoinColumns = @JoinColumn(name = "id"))
        Set<Restricted> restrictedKeys;
        @ManyToMany
        @JoinTable(name = "box_soft", joinColumns = @JoinColumn(name = "box"), inverseJoinColumns = @JoinColumn(name = "id"))
        Set<Soft> softKeys;
        @ManyToMany
        @JoinTable(name = "box_automatic", joinColumns = @JoinColumn(name = "box"), inverseJoinColumns = @JoinColumn(name = "id"))
        Set<Automatic> automaticKeys;
        @ManyToMany
        @JoinTable(name = "box_listed", joinColumns = @JoinColumn(name = "box"), inverseJoinColumns = @JoinColumn(name = "id"))
        @SQLRestriction("hidden = false")
        Set<Plain> restrictedSet;
        @ManyToMany
        @JoinTable(name = "box_chosen", joinColumns = @JoinColumn(name = "box"), inverseJoinColumns = @JoinColumn(name = "id"))
        @Filter(name = "always")
        Set<Plain> automaticSet;
        @ElementCollection
        @CollectionTable(name = "box_number", joinColumns = @JoinColumn(name = "box"))
        @Column(name = "id")
        @SQLRestriction("id < 2")
        Set<Long> restrictedValues;

        @OneToMany
        @JoinColumn(name = "box")
        List<Filtered> filtered;
        @OneToMany
        @JoinColumn(name = "box")
        @Filter(name = "onRequest")
        List<Plain> filteredList;
        @OneToMany
        @JoinTable(name = "box_third", joinColumns = @JoinColumn(name = "box"), inverseJoinColumns = @JoinColumn(name = "id"))
        @FilterJoinTable(name = "onRequest", condition = "id < 2")
        List<Plain> filteredJoin;
        @ManyToMany
        @JoinTable(name = "box_filtered", joinColumns = @JoinColumn(name = "box"), inverseJoinColumns = @JoinColumn(name = "id"))
        Set<Filtered> filteredKeys;
        @OneToMany(mappedBy = "owner")
        List<Paper> papers;
        @OneToMany
        @JoinColumn(name = "box")
        @SQLSelect(sql = "select * from plain where box = ? and hidden = false")
        List<Plain> selectedList;
    }

    @Entity(name = "Plain")
    static class Plain extends Item {}

    @Entity(name = "Restricted")
    @SQLRestriction("hidden = false")
    static class Restricted extends Item {}

    @Entity(name = "Soft")
    @SoftDelete(columnName = "gone")
    static class Soft extends Item {}

    @Entity(name = "Automatic")
    @Filter(name = "always")
    static class Automatic extends Item {}

    @Entity(name = "Shelf")
    static class Shelf extends Item {
        @OneToMany(orphanRemoval = true)
        @JoinColumn(name = "shelf")
        @OrderColumn(name = "place")
        List<Volume> ordered;
    }

    @Entity(name = "Volume")
    @Filter(name = "always")
    @SQLDelete(sql = "update volume set hidden = true where id = ? and version = ?")
    static class Volume extends Item {}

    @Entity(name = "Visible")
    @Immutable
    @Subselect("select * from plain where hidden = false")
    static class Visible extends Item {}

    @Entity(name = "Paper")
    abstract static class Paper extends Item {
        @ManyToOne
        @JoinColumn(name = "box")
        Box owner;
    }

    @Entity(name = "Letter")
    @DiscriminatorValue("letter")
    static class Letter extends Paper {}

    @Entity(name = "Dossier")
    @DiscriminatorValue("dossier")
    @Filter(name = "always")
    static class Dossier extends Paper {}

    @MappedSuperclass
    @Filter(name = "onRequest")
    abstract static class FilteredItem extends Item {}

    @Entity(name = "Filtered")
    static class Filtered extends FilteredItem {}

    @Entity(name = "Selected")
    @HQLSelect(query = "from Selected where id = ?1 and hidden = false")
    static class Selected extends Item {}

    static class Masks {
        @PostLoad
        void mask(Masked row) {
            row.name = row.hidden ? "***" : row.name;
        }
    }

    @Entity(name = "Masked")
    @EntityListeners(Masks.class)
    static class Masked extends Item {}

    @Entity(name = "Tracked")
    static class Tracked extends Item {
        @Transient
        boolean isNew = true;

        @PostLoad
        void loaded() {
            isNew = false;
        }
    }

    @Entity(name = "Office")
    @FilterDef(name = "ofFirm", defaultCondition = "firm = :firm", parameters = @ParamDef(name = "firm", type = String.class))
    @Filter(name = "ofFirm")
    static class Office extends Item {
        String firm;
        @OneToMany
        @JoinColumn(name = "office")
        @Filter(name = "ofFirm")
        List<Desk> desks;
    }

    @Entity(name = "Desk")
    @FilterDef(name = "ofTeam", parameters = @ParamDef(name = "firm", type = String.class))
    @FilterDef(name = "liveOfFirm", parameters = @ParamDef(name = "firm", type = String.class))
    @Filter(name = "ofFirm")
    static class Desk extends Item {
        String firm;
    }

    @Entity(name = "Locker")
    @Filter(name = "ofFirm")
    @Filter(name = "ofTeam", condition = "team = :firm")
    @Filter(name = "liveOfFirm", condition = "firm = :firm and hidden = false")
    static class Locker extends Item {
        String firm;
        String team;
    }
}
