package dev.thalweg.embedded;

import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.rules.EditRule;
import dev.thalweg.rules.internal.Rules;
import dev.thalweg.schema.internal.Declarations;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Protects the authors of all comments that a service knows of, unless the application has its own rule for them. */
final class CommentRules {
    private static final String INTERNAL_PART = "comments";

    private CommentRules() {}

    /** Returns the rules of an application, followed by one for each part with comments. */
    static List<NamedRule<?>> addTo(List<NamedRule<?>> declared) {
        List<EditRule<?>> rules = declared.stream().<EditRule<?>>map(NamedRule::rule).toList();
        Set<String> parts = new TreeSet<>(Set.of(INTERNAL_PART));
        rules.forEach(rule -> parts.addAll(Declarations.get().comments(rule.type())));
        List<NamedRule<?>> all = new ArrayList<>(declared);
        for (String part : parts) {
            List<EditRule<?>> declaring = rules.stream()
                    .filter(rule -> Declarations.get().comments(rule.type()).contains(part)).toList();
            ReservedIds.Selector documents = id -> needsRule(id, part, declaring);
            all.add(new NamedRule<>("thalweg." + part, Comments.rule(part, documents, Rules::isOfManager)));
        }
        return all;
    }

    private static boolean needsRule(String id, String part, List<EditRule<?>> declaring) {
        List<EditRule<?>> applying = declaring.stream().filter(rule -> rule.appliesTo(id)).toList();
        boolean hasComments = !applying.isEmpty() || part.equals(INTERNAL_PART) && id.startsWith(ReservedIds.INTERNAL);
        return hasComments && applying.stream().noneMatch(Rules::isOfLibrary);
    }
}
