package dev.thalweg.shrink;

import com.google.javascript.rhino.Node;
import java.util.List;
import java.util.Set;

/**
 * Moves the function of a lambda or an exported method to its only use, where it needs no name: {@code f = a => a.b;
 * $$lambda(f, x)} becomes {@code $$lambda(a => a.b, x)}.
 */
/* This runs after the passes that know no closures. */
final class Nesting {
    /** The functions that only call their first argument, and so do not notice if it is a new one each time. */
    private static final Set<String> RECEIVERS = Set.of(Lambdas.FACTORY, "$rt_callWithReceiver");

    private Nesting() {}

    static void rewrite(Node program) {
        Globals globals = new Globals(program);
        for (Node declaration : globals.arrows()) {
            List<Node> uses = globals.uses(declaration);
            if (uses.size() == 1 && isReceived(uses.getFirst(), globals)
                    && !uses.getFirst().isDescendantOf(declaration)) {
                uses.getFirst().replaceWith(Trees.first(declaration).detach());
                Globals.remove(declaration);
            }
        }
    }

    private static boolean isReceived(Node use, Globals globals) {
        Node call = Trees.parent(use);
        return call.isCall() && call.getSecondChild() == use
                && RECEIVERS.contains(globals.originalName(Trees.first(call)));
    }
}
