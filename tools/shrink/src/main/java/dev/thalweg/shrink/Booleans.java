package dev.thalweg.shrink;

import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import com.google.javascript.rhino.Token;
import java.util.Set;

/** Writes {@code a<b|0} for {@code a<b?1:0}, which is how TeaVM makes a Java boolean of a comparison. */
final class Booleans {
    private static final Set<Token> COMPARISONS = Set.of(Token.LT, Token.LE, Token.GT, Token.GE, Token.EQ, Token.NE,
            Token.SHEQ, Token.SHNE, Token.INSTANCEOF);

    private Booleans() {}

    static void rewrite(Node node) {
        Trees.children(node).forEach(Booleans::rewrite);
        if (node.isHook() && COMPARISONS.contains(Trees.first(node).getToken())
                && Trees.isNumber(Trees.children(node).get(1), 1) && Trees.isNumber(Trees.last(node), 0)) {
            node.replaceWith(new Node(Token.BITOR, Trees.first(node).detach(), IR.number(0)).srcrefTreeIfMissing(node));
        }
    }
}
