package dev.thalweg.shrink;

import com.google.javascript.rhino.Node;
import java.util.ArrayList;
import java.util.List;

/** Gives the parameters of {@code catch} clauses one name, so that gzip finds more equal clauses. */
final class Catches {
    private static final String NAME = "_";

    private Catches() {}

    static void rewrite(Node node) {
        if (node.isCatch() && Trees.first(node).isName()) {
            String earlier = Trees.first(node).getString();
            List<Node> inside = new ArrayList<>();
            Trees.walk(node, inside::add);
            if (inside.stream().noneMatch(Catches::forbidsRenaming)) {
                inside.stream().filter(each -> each.isName() && each.getString().equals(earlier))
                        .forEach(each -> each.setString(NAME));
            }
        }
        Trees.children(node).forEach(Catches::rewrite);
    }

    /* A var belongs to the whole function, and the name of a shorthand property is also its key. */
    private static boolean forbidsRenaming(Node node) {
        return node.isName() && node.getString().equals(NAME) || node.isVar() || node.isStringKey();
    }
}
