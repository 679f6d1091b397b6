package org.example.survey;

import dev.thalweg.jvm.tree.Identifier;
import java.util.List;
import java.util.Optional;

/**
 * How many birds of a species were seen.
 *
 * @param id null for a new sighting, which gets its id from the tree
 */
public record Sighting(@Identifier String id, String species, int count) {
    private static final int MAX_SPECIES_LENGTH = 60;
    private static final int MAX_COUNT = 9999;

    /**
     * Returns why this sighting must not be in a list. The page asks before it edits. The backend asks again, because it cannot trust
     * pages, and because a page may not have seen the edits of the others.
     */
    public Optional<String> problemIn(List<Sighting> list) {
        if (species.isBlank() || species.length() > MAX_SPECIES_LENGTH) {
            return Optional.of("A species has from 1 to " + MAX_SPECIES_LENGTH + " characters.");
        }
        if (count < 1 || count > MAX_COUNT) {
            return Optional.of("A count is a number from 1 to " + MAX_COUNT + ".");
        }
        return list.stream().filter(other -> !other.id.equals(id) && other.species.equalsIgnoreCase(species))
                .findFirst().map(other -> other.species + " is already in the list.");
    }
}
