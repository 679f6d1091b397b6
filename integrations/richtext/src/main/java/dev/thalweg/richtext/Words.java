package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The characters of some blocks, and their division into words and other tokens. */
final class Words {
    /**
     * A character, an embed or the start of a block.
     *
     * @param key what is compared; empty if it is hidden
     * @param run the content and its position. All characters of a mention that is compared as text have the same one.
     */
    record Unit(String key, Run run, Block block) {
        boolean isStart() {
            return key.equals("\uFFFC");
        }
    }

    final List<Unit> units = new ArrayList<>();
    final List<String> tokens = new ArrayList<>();
    /* The index of each token's first unit. */
    private final List<Integer> starts = new ArrayList<>();

    Words(List<Block> blocks, Format format) {
        for (Block block : blocks) {
            units.add(new Unit(Schema.MARKER, new Run(Schema.MARKER, block.marker, block.markerAt), block));
            block.runs.forEach(run -> add(run, block, format));
        }
        StringBuilder token = new StringBuilder();
        boolean word = false;
        for (int i = 0; i < units.size(); i++) {
            String key = units.get(i).key();
            if (key.isEmpty()) {
                continue;
            }
            boolean letter = isLetter(key.codePointAt(0));
            if (!(word && letter)) {
                if (i > 0) {
                    tokens.add(token.toString());
                }
                token.setLength(0);
                starts.add(i);
            }
            token.append(key);
            word = letter;
        }
        tokens.add(token.toString());
    }

    private void add(Run run, Block block, Format format) {
        if (!block.shows(run)) {
            units.add(new Unit("", run, block));
        } else if (format == Format.MARKDOWN && run.embed().equals("mention")) {
            run.label().codePoints().forEach(point -> units.add(new Unit(Character.toString(point), run, block)));
        } else if (run.isMarker()) {
            units.add(new Unit(embedKey(block.shown(run).embedAttributes()), run, block));
        } else {
            for (int i = 0; i < run.text().length(); i = run.text().offsetByCodePoints(i, 1)) {
                String character = Character.toString(run.text().codePointAt(i));
                int at = run.at() == Run.NOT_STORED ? Run.NOT_STORED : run.at() + i;
                units.add(new Unit(exported(character), new Run(character, run.attributes(), at), block));
            }
        }
    }

    /** Returns text as it comes back from HTML or Markdown. */
    static String exported(String text) {
        return text.replace("\uFEFF", "").replace('\r', ' ').replace('\0', '\uFFFD');
    }

    static String embedKey(JsonObject attributes) {
        return Stream.of("src", "id", "name", "latex", "value", "target")
                .map(name -> Attributes.string(attributes, name, "")).collect(Collectors.joining(":", "\uFFFC:", ""));
    }

    /* Scripts without spaces between words are compared by character. */
    static boolean isLetter(int point) {
        int type = Character.getType(point);
        if (type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK) {
            return true;
        }
        return Character.isLetterOrDigit(point) && (point < 0xE00 || switch (Character.UnicodeScript.of(point)) {
            case HAN, HIRAGANA, KATAKANA, THAI, LAO, KHMER, MYANMAR -> false;
            default -> true;
        });
    }

    /** Returns the sorted hash codes of the words and embeds. */
    int[] hashes() {
        return tokens.stream().filter(token -> Character.isLetterOrDigit(token.codePointAt(0)) || token.length() > 1)
                .mapToInt(String::hashCode).sorted().toArray();
    }

    /** Matches the units of equal tokens. The first units, which start a block, always match. */
    int[] match(Words other) {
        int[] byToken = Diff.unmatched(tokens.size());
        Diff.matchEnds(tokens, other.tokens, byToken);
        Diff.matchEqual(tokens, other.tokens, byToken);
        Diff.matchEnds(tokens, other.tokens, byToken);
        int[] byUnit = Diff.unmatched(units.size());
        for (int token = 0; token < byToken.length; token++) {
            if (byToken[token] != Diff.NONE) {
                int partner = other.starts.get(byToken[token]);
                int end = token + 1 < starts.size() ? starts.get(token + 1) : units.size();
                for (int unit = starts.get(token); unit < end; unit++) {
                    if (!units.get(unit).key().isEmpty()) {
                        while (other.units.get(partner).key().isEmpty()) {
                            partner++;
                        }
                        byUnit[unit] = partner++;
                    }
                }
            }
        }
        return byUnit;
    }
}
