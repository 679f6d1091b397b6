package dev.thalweg.richtext.internal.markup;

import static java.util.function.Predicate.not;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Tokens that are written between the rows or cells of a table, such as a template's loop. The parser puts them before it. */
final class Strays {
    private Strays() {}

    static Set<Token> of(List<Token> tokens) {
        Set<Token> strays = new HashSet<>();
        int table = Integer.MAX_VALUE;
        for (Token token : tokens.reversed()) {
            if (token.start() > table) {
                strays.add(token);
            } else if (token.isLocated() && token.canonical().startsWith("<table")) {
                table = token.start();
            }
        }
        return strays;
    }

    /** Leaves out the white space of deleted strays, because the parser does not move white space alone. */
    static List<Token> withoutBlank(List<Token> old, List<Token> wanted) {
        Set<Token> strays = of(old);
        Set<Token> kept = strays.isEmpty() ? Set.of() : new HashSet<>(wanted);
        List<List<Token>> runs = new ArrayList<>();
        for (Token stray : old.stream().filter(strays::contains).toList()) {
            if (runs.isEmpty() || runs.getLast().getLast().end() != stray.start()) {
                runs.add(new ArrayList<>());
            }
            runs.getLast().add(stray);
        }
        Set<Token> blank = runs.stream()
                .filter(run -> run.stream().filter(kept::contains).allMatch(token -> token.canonical().isBlank()))
                .flatMap(List::stream).collect(Collectors.toSet());
        return blank.isEmpty() ? wanted : wanted.stream().filter(not(blank::contains)).toList();
    }

    /** Puts each stray before the first token that followed it, and inside a body that the parser has added. */
    static List<Token> merge(List<Token> tokens, List<Token> strays) {
        List<Token> merged = new ArrayList<>();
        int next = 0;
        for (int i = 0; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            int start = token.isLocated() || !token.canonical().equals("</tbody>") ? token.start()
                    : i + 1 < tokens.size() ? tokens.get(i + 1).start() : Integer.MAX_VALUE;
            while (next < strays.size() && strays.get(next).start() < start) {
                merged.add(strays.get(next++));
            }
            merged.add(token);
        }
        merged.addAll(strays.subList(next, strays.size()));
        return merged;
    }
}
