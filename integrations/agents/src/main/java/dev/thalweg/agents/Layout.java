package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.Authorities;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.protocol.internal.WriteScopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TreeType;
import dev.thalweg.schema.internal.Declarations;
import dev.thalweg.schema.internal.Declarations.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a type, and what agents may do in them.
 *
 * @param comments  the part with the comments, or null
 * @param richTexts parts and fields, as {@link AgentTools#richText} names them
 * @param editable  the parts that agents edit directly
 */
record Layout(DocumentType<?> type, @Nullable String comments, Set<String> richTexts, Set<String> editable) {
    static final Declarations TYPES = Declarations.get();

    static boolean is(Part part, ChannelType<?> type) {
        return part.type().attributes().type().equals(type.attributes().type());
    }

    /** Returns the parts that agents can read, without the comments. */
    List<Part> parts() {
        return Objects.requireNonNull(TYPES.parts(type)).stream()
                .filter(part -> !part.key().equals(comments)
                        && (part.root() != null || is(part, SharedString.TYPE) || Entries.supports(part)))
                .toList();
    }

    Part part(String key) {
        return parts().stream().filter(part -> part.key().equals(key)).findFirst()
                .orElseThrow(() -> Errors.invalid("There is no part %s. The parts are %s.", Errors.quote(key),
                        parts().stream().map(Part::key).toList()));
    }

    /** Returns the scopes of a user, without all that agents may not do. */
    List<String> scopesOfAgent(List<String> user) {
        List<String> scopes = new ArrayList<>(List.of(Scopes.READ));
        if (comments != null && WriteScopes.allow(user, comments)) {
            scopes.add(WriteScopes.PART + comments);
        }
        for (Part part : parts()) {
            String key = part.key();
            if (editable.contains(key) && WriteScopes.allow(user, key)) {
                scopes.add(WriteScopes.PART + key);
            } else if (WriteScopes.allowSuggesting(user, key)
                    && richTexts.stream().anyMatch(field -> (field + ".").startsWith(key + "."))) {
                scopes.add(WriteScopes.SUGGEST + key);
            }
        }
        user.stream().filter(scope -> scope.startsWith(HistoryRequest.SINCE) || Authorities.isAuthority(scope))
                .forEach(scopes::add);
        scopes.addAll(Authorities.scopes(List.of("AGENT")));
        return scopes;
    }

    /** Checks an argument of {@link AgentTools#richText}. The fields in the values of a codec are not known. */
    void requireText(String field) {
        Part part = parts().stream().filter(each -> (field + ".").startsWith(each.key() + ".")).findFirst()
                .orElseGet(() -> part(field));
        String below = field.substring(part.key().length());
        TreeType<?> root = part.root();
        require(root != null ? leadsToHandle(root, below) : below.isEmpty() || Entries.supports(part),
                "\"%s\" is neither a string nor a field with a handle", field);
    }

    /** @param keys each with a point before it */
    private static boolean leadsToHandle(TreeType<?> type, String keys) {
        Declarations.Composition made = TYPES.composition(type);
        if (made.union() || made.values() == List.class || made.values() == Map.class) {
            return made.children().stream().anyMatch(child -> leadsToHandle(child, keys));
        }
        if (keys.isEmpty()) {
            return made.values() == Handle.class;
        }
        String key = keys.split("\\.", -1)[1];
        TreeType<?> child = TYPES.child(type, key);
        return child != null && leadsToHandle(child, keys.substring(key.length() + 1));
    }
}
