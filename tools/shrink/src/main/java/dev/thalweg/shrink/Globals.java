package dev.thalweg.shrink;

import com.google.javascript.jscomp.NodeUtil;
import com.google.javascript.rhino.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The functions and variables at the top level of a program, and their uses. Scopes do not matter, because neither TeaVM
 * nor the Closure Compiler gives a local variable the name of a global one.
 */
final class Globals {
    private final Node program;
    private final List<Node> arrows = new ArrayList<>();
    private final Map<String, Node> declarations = new HashMap<>();
    private final Map<String, List<Node>> uses = new HashMap<>();

    Globals(Node program) {
        this.program = program;
        add(program);
    }

    /** Notes the names in a tree that has become a part of the program. */
    void add(Node tree) {
        for (Node name : Trees.find(tree, Node::isName)) {
            Node parent = Trees.parent(name);
            if (!(parent.isFunction() || NodeUtil.isNameDeclaration(parent)) || !Trees.parent(parent).isScript()) {
                uses.computeIfAbsent(name.getString(), _ -> new ArrayList<>()).add(name);
                continue;
            }
            declarations.put(name.getString(), name);
            if (name.hasOneChild() && Trees.first(name).isArrowFunction()) {
                arrows.add(name);
            }
        }
    }

    /** Returns the declared names whose child is an arrow function. */
    List<Node> arrows() {
        return arrows;
    }

    boolean contains(String name) {
        return declarations.containsKey(name);
    }

    /** Returns the other occurrences of a declared name, including assignments to it. */
    List<Node> uses(Node declaration) {
        return uses.getOrDefault(declaration.getString(), List.of()).stream()
                .filter(use -> use.isDescendantOf(program)).toList();
    }

    /** Returns the name that a global had before the Closure Compiler shortened it, or "" for another node. */
    String originalName(Node node) {
        Node declaration = node.isName() ? declarations.get(node.getString()) : null;
        return declaration == null ? "" : Trees.originalName(declaration);
    }

    static void remove(Node declaration) {
        Node statement = Trees.parent(declaration);
        (statement.hasOneChild() ? statement : declaration).detach();
    }
}
