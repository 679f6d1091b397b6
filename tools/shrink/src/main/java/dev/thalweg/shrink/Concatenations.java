package dev.thalweg.shrink;

import com.google.javascript.rhino.IR;
import com.google.javascript.rhino.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces string builders by one call: {@code v = jl_StringBuilder__init_(); append(append(v, a), b); f(toString(v))}
 * becomes {@code v = $$text(a, b); f(v)}.
 */
/*
 * A variable is rewritten only if all its uses in the function have exactly this form: each builder gets one chain of
 * calls, is converted to a string once, and is not used in between. The kinds of the append methods are read from their
 * code, because TeaVM numbers overloads differently in each program.
 */
final class Concatenations {
    private static final String BUILDER = "jl_StringBuilder__init_";

    /** The argument of an append method: an object with a text, or the code of a character. */
    private enum Kind {
        TEXT, CHARACTER
    }

    /** One occurrence: its three expressions. */
    private record Place(Node made, Node chain, Node text) {}

    private final Map<String, Kind> appends = new HashMap<>();
    /* The names of append(Object), and of toString in a rewritten place. */
    private @Nullable String appendObject;
    private @Nullable String finish;

    private Concatenations() {}

    static void rewrite(Node program) {
        Concatenations pass = new Concatenations();
        Trees.walk(program, node -> {
            if (node.isName() && node.getString().startsWith("jl_StringBuilder_append") && node.hasOneChild()
                    && Trees.first(node).isFunction()) {
                Kind kind = kind(Trees.first(node));
                if (kind != null) {
                    pass.appends.put(node.getString(), kind);
                    if (Trees.last(Trees.parameters(Trees.first(node))).getString().equals("$obj")) {
                        pass.appendObject = node.getString();
                    }
                }
            }
        });
        numbers(program, pass.appends);
        List<Node> functions = new ArrayList<>();
        Trees.walk(program, node -> {
            if (node.isFunction()) {
                functions.add(node);
            }
        });
        functions.forEach(pass::function);
        Trees.walk(program, node -> {
            if (Trees.calls(node, "$$toString")) {
                node.replaceWith(pass.textOf(Trees.last(node).detach()).srcrefTreeIfMissing(node));
            }
        });
    }

    /* Only append(Object) knows how this program calls toString: TeaVM may have resolved or inlined that call. */
    private Node textOf(Node object) {
        return appendObject == null || finish == null ? object
                : IR.call(IR.name(finish), IR.call(IR.name(appendObject), IR.call(IR.name(BUILDER)), object));
    }

    /*
     * The names of append methods contain the type of the argument. Among those with a number, integers are recognized
     * by the start of the method: the radix 10, or the sign of a long. Java formats other numbers differently from
     * JavaScript.
     */
    private static @Nullable Kind kind(Node function) {
        List<Node> parameters = Trees.children(Trees.children(function).get(1));
        if (parameters.size() != 2) {
            return null;
        }
        String what = parameters.get(1).getString();
        return switch (what) {
            case "$obj", "$string" -> Kind.TEXT;
            case "$c" -> Kind.CHARACTER;
            case "$value" -> whole(Trees.last(function), what) ? Kind.TEXT : null;
            default -> null;
        };
    }

    /* Lets JavaScript format integers. */
    private static void numbers(Node program, Map<String, Kind> appends) {
        String[] text = new String[1];
        Trees.walk(program, node -> {
            if (node.isName() && appends.get(node.getString()) == Kind.TEXT && node.hasOneChild()
                    && !Trees.last(Trees.parameters(Trees.first(node))).getString().equals("$value")) {
                text[0] = node.getString();
            }
        });
        Trees.walk(program, node -> {
            if (!node.isName() || !node.hasOneChild() || !Trees.first(node).isFunction()) {
                return;
            }
            List<Node> parameters = Trees.children(Trees.parameters(Trees.first(node)));
            Node body = Trees.last(Trees.first(node));
            if (text[0] != null && appends.containsKey(node.getString())
                    && parameters.get(1).getString().equals("$value")) {
                body.replaceWith(IR.block(IR.returnNode(IR.call(IR.name(text[0]), parameters.get(0).cloneNode(),
                        IR.call(IR.name("$rt_str"), IR.add(IR.string(""), parameters.get(1).cloneNode()))))));
            }
        });
    }

    private static boolean whole(Node body, String value) {
        boolean[] found = new boolean[1];
        Trees.walk(body, node -> {
            if (Trees.calls(node, "jl_AbstractStringBuilder_append") && Trees.last(node).isNumber()
                    || Trees.calls(node, "Long_lt") && Trees.isName(Trees.children(node).get(1), value)) {
                found[0] = true;
            }
        });
        return found[0];
    }

    private void function(Node function) {
        List<Node> names = new ArrayList<>();
        Set<String> captured = new HashSet<>();
        names(Trees.last(function), names, captured, false);
        Map<String, List<Node>> byName = new HashMap<>();
        for (Node name : names) {
            byName.computeIfAbsent(name.getString(), any -> new ArrayList<>()).add(name);
        }
        byName.forEach((name, uses) -> {
            if (!captured.contains(name)) {
                places(uses).forEach(this::replace);
            }
        });
    }

    /* Collects all variables in program order, without those of nested functions. */
    private static void names(Node node, List<Node> names, Set<String> captured, boolean inside) {
        if (node.isName()) {
            if (inside) {
                captured.add(node.getString());
            } else {
                names.add(node);
            }
        }
        for (Node child : Trees.children(node)) {
            names(child, names, captured, inside || node.isFunction());
        }
    }

    /* Returns the occurrences of a variable, or none if it is used in any other form. */
    private List<Place> places(List<Node> uses) {
        List<Place> places = new ArrayList<>();
        for (int i = 0; i < uses.size(); i++) {
            Node made = made(uses.get(i));
            if (made != null) {
                Node chain = i + 2 < uses.size() ? chain(uses.get(i + 1)) : null;
                Node text = i + 2 < uses.size() ? text(uses.get(i + 2)) : null;
                if (chain == null || text == null || Trees.parent(made) != Trees.parent(chain)) {
                    return List.of();
                }
                places.add(new Place(made, chain, text));
                i += 2;
            } else if (appended(uses.get(i)) || text(uses.get(i)) != null) {
                return List.of();
            }
        }
        return List.copyOf(places);
    }

    private static @Nullable Node made(Node use) {
        Node assign = Trees.parent(use);
        return assign.isAssign() && Trees.first(assign) == use && Trees.calls(Trees.last(assign), BUILDER)
                && Trees.parent(assign).isExprResult() ? Trees.parent(assign) : null;
    }

    /* Returns whether something is appended to the builder. */
    private static boolean appended(Node use) {
        Node call = Trees.parent(use);
        return call.isCall() && Trees.first(call).isName() && call.getSecondChild() == use
                && Trees.first(call).getString().startsWith("jl_StringBuilder_");
    }

    /* Returns the statement with the chain of append calls on a builder. */
    private @Nullable Node chain(Node use) {
        Node at = use;
        while (Trees.parent(at).isCall() && Trees.parent(at).getSecondChild() == at
                && Trees.first(Trees.parent(at)).isName()
                && appends.containsKey(Trees.first(Trees.parent(at)).getString())) {
            at = Trees.parent(at);
        }
        return at != use && Trees.parent(at).isExprResult() ? Trees.parent(at) : null;
    }

    private static @Nullable Node text(Node use) {
        Node call = Trees.parent(use);
        return call.hasTwoChildren() && Trees.last(call) == use && (Trees.calls(call, "jl_StringBuilder_toString")
                || Trees.calls(call, "jl_AbstractStringBuilder_toString")) ? call : null;
    }

    private void replace(Place place) {
        List<Node> parts = new ArrayList<>();
        Node at = Trees.first(place.chain);
        while (at.isCall()) {
            Node part = Trees.last(at).detach();
            Kind kind = appends.get(Trees.first(at).getString());
            parts.add(0, kind == Kind.TEXT ? part
                    : part.isNumber() ? IR.string(String.valueOf((char) part.getDouble()))
                            : IR.call(IR.getprop(IR.name("String"), "fromCharCode"), part));
            at = Trees.last(at);
        }
        Node text = IR.call(IR.name("$$text"));
        parts.forEach(text::addChildToBack);
        String variable = at.getString();
        finish = Trees.first(place.text).getString();
        place.made.detach();
        place.chain.replaceWith(IR.exprResult(IR.assign(IR.name(variable), text)));
        place.text.replaceWith(IR.name(variable));
    }
}
