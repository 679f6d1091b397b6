package dev.thalweg.richtext.internal;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Writes the numbers of clauses and notes, in the styles of docs/specifications/numbering.md. */
public final class NumberStyles {
    public static final Set<String> KNOWN = Set.of("decimal", "decimalZero", "lowerLetter", "upperLetter", "lowerRoman",
            "upperRoman", "ordinal", "cardinalText", "ordinalText", "chicago", "none", "bullet");

    private static final int MAX_SPELLED = 3_999;
    private static final int[] ROMAN_VALUES = {1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1};
    private static final List<String> ROMAN = List.of("m", "cm", "d", "cd", "c", "xc", "l", "xl", "x", "ix", "v", "iv",
            "i");
    private static final List<String> ONES = List.of("", "one", "two", "three", "four", "five", "six", "seven", "eight",
            "nine", "ten", "eleven", "twelve", "thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen",
            "nineteen");
    private static final List<String> TENS = List.of("", "", "twenty", "thirty", "forty", "fifty", "sixty", "seventy",
            "eighty", "ninety");
    private static final Map<String, String> IRREGULAR = Map.of("one", "first", "two", "second", "three", "third",
            "five", "fifth", "eight", "eighth", "nine", "ninth", "twelve", "twelfth");

    private NumberStyles() {}

    public static String format(int number, String style) {
        boolean spelled = number > 0 && number <= MAX_SPELLED;
        return switch (style) {
            case "none", "bullet" -> "";
            case "decimalZero" -> (number < 10 ? "0" : "") + number;
            case "ordinal" -> number + (number % 100 / 10 == 1 || number % 10 > 3 ? "th"
                    : List.of("th", "st", "nd", "rd").get(Math.max(0, number % 10)));
            default -> spelled ? spell(number, style) : Integer.toString(number);
        };
    }

    private static String spell(int number, String style) {
        return switch (style) {
            case "lowerLetter" -> repeated(number, "abcdefghijklmnopqrstuvwxyz");
            case "upperLetter" -> repeated(number, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");
            case "chicago" -> repeated(number, "*†‡§");
            case "lowerRoman" -> roman(number);
            case "upperRoman" -> roman(number).toUpperCase(Locale.ROOT);
            case "cardinalText" -> capitalized(words(number));
            case "ordinalText" -> capitalized(ordinal(words(number)));
            default -> Integer.toString(number);
        };
    }

    private static String repeated(int number, String symbols) {
        int count = symbols.length();
        return String.valueOf(symbols.charAt((number - 1) % count)).repeat(Math.ceilDiv(number, count));
    }

    private static String roman(int number) {
        StringBuilder text = new StringBuilder();
        for (int i = 0, rest = number; rest > 0; i++) {
            text.append(ROMAN.get(i).repeat(rest / ROMAN_VALUES[i]));
            rest %= ROMAN_VALUES[i];
        }
        return text.toString();
    }

    private static String words(int number) {
        if (number >= 100) {
            int unit = number >= 1000 ? 1000 : 100;
            return (ONES.get(number / unit) + (unit == 100 ? " hundred " : " thousand ") + words(number % unit))
                    .strip();
        }
        return number < 20 ? ONES.get(number)
                : TENS.get(number / 10) + (number % 10 == 0 ? "" : "-" + ONES.get(number % 10));
    }

    private static String ordinal(String words) {
        int start = Math.max(words.lastIndexOf(' '), words.lastIndexOf('-')) + 1;
        String last = words.substring(start);
        return words.substring(0, start) + IRREGULAR.getOrDefault(last, last.replaceFirst("y$", "ie") + "th");
    }

    private static String capitalized(String words) {
        return Character.toUpperCase(words.charAt(0)) + words.substring(1);
    }
}
