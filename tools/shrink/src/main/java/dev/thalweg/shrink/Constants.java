package dev.thalweg.shrink;

import com.google.javascript.rhino.Node;
import com.google.javascript.rhino.Token;
import java.util.Map;

/** Writes operations with constants in the forms that compress best. The results of all expressions stay the same. */
/* This runs after the Closure Compiler, which moves the constant of a comparison to the left. */
final class Constants {
    private static final Map<Token, Token> MIRRORED = Map.of(Token.SHEQ, Token.SHEQ, Token.SHNE, Token.SHNE,
            Token.EQ, Token.EQ, Token.NE, Token.NE, Token.LT, Token.GT, Token.GT, Token.LT, Token.LE, Token.GE,
            Token.GE, Token.LE);

    private Constants() {}

    static void rewrite(Node node) {
        Trees.children(node).forEach(Constants::rewrite);
        Token mirrored = MIRRORED.get(node.getToken());
        if (mirrored != null && isConstant(Trees.first(node))) {
            node.addChildToBack(Trees.first(node).detach());
            node.setToken(mirrored);
        } else if (node.getToken() == Token.BITOR && Trees.last(node).isNumber() && Trees.last(node).getDouble() == 0) {
            truncation(node, Trees.first(node));
        }
    }

    /* TeaVM writes a - 1 as a + -1 | 0, and a >>> 1 as a >>> 1 | 0. */
    private static void truncation(Node node, Node value) {
        if (value.isAdd() && isNegative(Trees.last(value))) {
            Trees.last(value).replaceWith(Trees.first(Trees.last(value)).detach());
            value.setToken(Token.SUB);
        } else if (value.getToken() == Token.URSH && Trees.last(value).isNumber()
                && (int) Trees.last(value).getDouble() % 32 != 0) {
            node.replaceWith(value.detach());
        }
    }

    private static boolean isConstant(Node node) {
        return node.isNull() || node.isNumber() || isNegative(node);
    }

    private static boolean isNegative(Node node) {
        return node.getToken() == Token.NEG && Trees.first(node).isNumber();
    }
}
