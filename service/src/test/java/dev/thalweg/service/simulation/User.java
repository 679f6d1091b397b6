package dev.thalweg.service.simulation;

import dev.thalweg.json.JsonObject;
import java.util.HashSet;
import java.util.Set;

/** A user with a role and a device. */
final class User {
    final String name;
    final Device device = new Device();
    /** The items in the documents that were returned to the user. */
    final Set<String> returned = new HashSet<>();

    private Role role;

    User(String name, Role role) {
        this.name = name;
        become(role);
    }

    Role role() {
        return role;
    }

    void become(Role next) {
        role = next;
    }

    JsonObject toJson() {
        return JsonObject.builder().put("id", name).put("name", name).build();
    }

    @Override
    public String toString() {
        return name;
    }
}
