package dev.thalweg.richtext.word;

import dev.thalweg.richtext.word.internal.ooxml.Dom;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.XMLConstants;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Answers a redline at random, with the XML that a word processor writes for each action. */
final class OtherSide {
    /** Begins each word that this side writes. */
    static final String WORD = "their";
    /** A word between two others. */
    static final Pattern INNER_WORD = Pattern.compile("(?<=[a-z] )[a-z]{4,}(?= [a-z])");

    /** For the word of each counter-offer: those that the offer has replaced. */
    final Map<String, String> replaced = new HashMap<>();
    /** For the first words of each clause that this side has struck: those that were struck in it before. */
    final Map<String, String> struckClauses = new HashMap<>();
    private final Random random;
    private final List<String> log;
    private int count;
    private int round;

    OtherSide(Random random, List<String> log) {
        this.random = random;
        this.log = log;
    }

    byte[] answer(byte[] redline) {
        round++;
        Map<String, String> parts = TestFiles.parts(redline);
        String main = new PackageReader(redline).main;
        Element root = TrackedFiles.parse(Objects.requireNonNull(parts.get(main)));
        TrackedFiles.all(root, "p").forEach(paragraph -> respond(root, paragraph));
        for (int i = 0; i < 4; i++) {
            edit(root, random.nextInt(3) > 0);
        }
        strikeClause(root);
        parts.put(main,
                new String(new Dom(root).toXml().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
        switch (random.nextInt(4)) {
            case 0 -> {
                log.add("they remove the names");
                parts.replaceAll((name, xml) -> xml.replaceAll("w:author=\"[^\"]*\"", "w:author=\"Author\"")
                        .replaceAll(" \\w+:date(Utc)?=\"[^\"]*\"", ""));
            }
            case 1 -> {
                log.add("they change the names");
                parts.replaceAll(
                        (name, xml) -> xml.replaceAll("w:author=\"[^\"]*\"", "w:author=\"Firm " + round + "\""));
            }
            default -> log.add("they keep the names");
        }
        return TestFiles.zip(parts);
    }

    private void respond(Element root, Element paragraph) {
        List<Element> changes = TrackedFiles.all(paragraph, "ins", "del");
        if (changes.isEmpty()) {
            return;
        }
        List<Element> offers = changes.stream().filter(each -> each.getLocalName().equals("ins")
                && each.getTextContent().matches("(?! ?" + WORD + ") ?[a-z]{4,}\\d* ?")
                && TrackedFiles.all(each, "del").isEmpty()).toList();
        List<Element> refusals = changes.stream().filter(each -> each.getParentNode().getLocalName().equals("ins"))
                .toList();
        String words = changes.stream().map(each -> each.getLocalName() + " " + Xml.cut(each.getTextContent(), 30))
                .limit(6).toList().toString();
        int choice = random.nextInt(5);
        if (choice < 2) {
            log.add((choice == 0 ? "they accept " : "they reject ") + words);
            TrackedFiles.decide(root, choice == 0, changes::contains);
        } else if (choice == 2 && !offers.isEmpty()) {
            Element offer = offers.getFirst();
            String counter = offer.getTextContent().replaceFirst("\\w+", newWord());
            log.add("they counter " + words + " with " + counter);
            List<Element> runs = TrackedFiles.all(offer, "r");
            offer.getParentNode().insertBefore(tracked("ins", run(runs.getFirst(), "t", counter)),
                    offer.getNextSibling());
            runs.forEach(this::strike);
            for (Node before = offer.getPreviousSibling(); changes
                    .contains(before); before = before.getPreviousSibling()) {
                if (before.getLocalName().equals("del")) {
                    replaced.merge(counter.strip(), " " + before.getTextContent(), String::concat);
                }
            }
        } else if (choice == 3 && !refusals.isEmpty() && changes.stream().allMatch(Node::hasChildNodes)) {
            log.add("they insist on " + words);
            TrackedFiles.decide(root, false, change -> refusals.contains(change) || (offers.contains(change) && refusals
                    .stream().map(Node::getParentNode)
                    .anyMatch(own -> own.equals(change.getPreviousSibling()) || own.equals(change.getNextSibling()))));
        }
    }

    private void edit(Element root, boolean tracking) {
        List<Element> runs = TrackedFiles.all(root, "r").stream()
                .filter(run -> run.getParentNode().getLocalName().equals("p")
                        && run.getParentNode().getParentNode().getLocalName().matches("body|tc")
                        && TrackedFiles.children(run, "(?!rPr).*").size() == 1
                        && !TrackedFiles.children(run, "t").isEmpty()
                        && INNER_WORD.matcher(run.getTextContent()).find())
                .toList();
        if (runs.isEmpty()) {
            return;
        }
        Element run = runs.get(random.nextInt(runs.size()));
        Element paragraph = (Element) run.getParentNode();
        String text = TrackedFiles.children(run, "t").getFirst().getTextContent();
        List<MatchResult> words = INNER_WORD.matcher(text).results().toList();
        MatchResult word = words.get(random.nextInt(words.size()));
        int action = random.nextInt(5);
        String added = action == 0 ? "" : newWord() + " ";
        log.add("they " + List.of("delete", "insert before", "add a clause near", "replace", "replace").get(action)
                + " " + word.group() + ": " + added + (tracking ? "" : "untracked"));
        if (action == 2) {
            Element clause = addClause(paragraph, run(run, "t", "The buyer may " + added + "at any time."), tracking);
            if (random.nextBoolean()) {
                log.add("they type it after the end of that paragraph");
                List<Element> typed = TrackedFiles.children(clause, "(?!pPr).*");
                TrackedFiles.children(paragraph, "(?!pPr).*").forEach(clause::appendChild);
                typed.forEach(paragraph::appendChild);
            }
            return;
        }
        int end = action == 1 ? word.start() : word.end() + 1;
        paragraph.insertBefore(run(run, "t", text.substring(0, word.start())), run);
        if (tracking && end > word.start()) {
            paragraph.insertBefore(tracked("del", run(run, "delText", text.substring(word.start(), end))), run);
        }
        if (!added.isEmpty()) {
            paragraph.insertBefore(tracking ? tracked("ins", run(run, "t", added)) : run(run, "t", added), run);
        }
        paragraph.replaceChild(run(run, "t", text.substring(end)), run);
    }

    /* It can have changes of ours, and can reappear before an earlier one. */
    private void strikeClause(Element root) {
        List<Element> clauses = TrackedFiles.all(root, "p").stream()
                .filter(each -> each.getParentNode().getLocalName().equals("body")
                        && !TrackedFiles.all(each, "t").isEmpty()
                        && !TrackedFiles.all(each, "numPr").isEmpty() && !each.getTextContent().contains(WORD)
                        && TrackedFiles.all(each, "*").stream()
                                .allMatch(part -> part.getLocalName()
                                        .matches("pPr|numPr|ilvl|numId|r|t|delText|ins|del")))
                .toList();
        if (clauses.size() < 2) {
            return;
        }
        Element clause = clauses.get(1 + random.nextInt(clauses.size() - 1));
        List<Element> runs = TrackedFiles.all(clause, "r").stream()
                .filter(each -> !each.getParentNode().getLocalName().equals("del")).toList();
        boolean moves = random.nextBoolean() && runs.size() == 1;
        log.add((moves ? "they move " : "they strike ") + clause.getTextContent());
        if (moves) {
            addClause(clauses.getFirst(), run(runs.getFirst(), "t", runs.getFirst().getTextContent()), true);
        }
        String struck = TrackedFiles.all(clause, "del").stream().map(Node::getTextContent)
                .collect(Collectors.joining(" "));
        struckClauses.put(runs.getFirst().getTextContent(), struck);
        runs.forEach(this::strike);
        TrackedFiles.children(clause, "pPr").getFirst().appendChild(create(clause, "rPr"))
                .appendChild(change("del", clause));
    }

    private Element addClause(Element next, Element run, boolean tracking) {
        Element clause = create(next, "p");
        Node properties = clause.appendChild(create(next, "pPr"));
        TrackedFiles.children(next, "pPr").stream()
                .flatMap(each -> TrackedFiles.children(each, "pStyle|numPr|ind|jc").stream())
                .forEach(each -> properties.appendChild(each.cloneNode(true)));
        if (tracking) {
            properties.appendChild(create(next, "rPr")).appendChild(change("ins", next));
        }
        clause.appendChild(tracking ? tracked("ins", run) : run);
        next.getParentNode().insertBefore(clause, next);
        return clause;
    }

    private String newWord() {
        return WORD + ++count;
    }

    private void strike(Element run) {
        run.getParentNode().replaceChild(tracked("del", run(run, "delText", run.getTextContent())), run);
    }

    private static Element run(Element model, String kind, String words) {
        Element run = create(model, "r");
        TrackedFiles.children(model, "rPr").forEach(properties -> run.appendChild(properties.cloneNode(true)));
        Element text = create(model, kind);
        text.setAttributeNS(XMLConstants.XML_NS_URI, "xml:space", "preserve");
        run.appendChild(text).setTextContent(words);
        return run;
    }

    private Element tracked(String kind, Element run) {
        Element change = change(kind, run);
        change.appendChild(run);
        return change;
    }

    private Element change(String kind, Element near) {
        Element change = create(near, kind);
        change.setAttributeNS(Xml.MAIN, "w:id", Integer.toString(900_000 + ++count));
        change.setAttributeNS(Xml.MAIN, "w:author", "Carl");
        change.setAttributeNS(Xml.MAIN, "w:date", TestFiles.TIME.plus(Duration.ofDays(round)).toString());
        return change;
    }

    private static Element create(Element near, String name) {
        return near.getOwnerDocument().createElementNS(Xml.MAIN, "w:" + name);
    }
}
