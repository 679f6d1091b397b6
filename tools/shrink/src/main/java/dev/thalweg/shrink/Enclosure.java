package dev.thalweg.shrink;

import com.google.javascript.jscomp.NodeUtil;
import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import com.google.javascript.rhino.Token;
import java.util.List;

/**
 * Moves the program into a function: {@code let f = …; $$export([f])} becomes {@code var e; (function() { var f = …;
 * [e] = [f] })()}.
 */
/*
 * V8 assumes that a module can assign each of its variables, so it loads and checks a function or class before every use.
 * Inside a function it sees which variables are never assigned. Writing const instead would not help classes, and
 * bundlers change it. This runs last, because the other passes look for declarations at the top level.
 */
final class Enclosure {
    private Enclosure() {}

    /**
     * Rewrites a script that ends with the call of {@link Shrink#KEEP}.
     *
     * @param variables receive the exported values, and are declared outside the function
     */
    static void rewrite(Node script, List<String> variables) {
        Node keep = Trees.first(Trees.last(script));
        if (!Trees.calls(keep, Shrink.KEEP)) {
            throw new IllegalArgumentException("the program does not end with its exports");
        }
        Node declaration = new Node(Token.VAR);
        Node targets = new Node(Token.ARRAY_PATTERN);
        for (String variable : variables) {
            declaration.addChildToBack(IR.name(variable));
            targets.addChildToBack(IR.name(variable));
        }
        keep.replaceWith(IR.assign(targets, Trees.last(keep).detach()));
        Node body = IR.block();
        for (Node statement : Trees.detached(script)) {
            if (NodeUtil.isNameDeclaration(statement)) {
                // A var needs no check that it is initialized.
                statement.setToken(Token.VAR);
            }
            body.addChildToBack(statement);
        }
        // As a statement, the function gets parentheses, which tell engines to compile it without a first pass.
        Node call = IR.call(IR.function(IR.name(""), IR.paramList(), body));
        call.putBooleanProp(Node.FREE_CALL, true);
        script.addChildToBack(declaration);
        script.addChildToBack(IR.exprResult(call));
    }
}
