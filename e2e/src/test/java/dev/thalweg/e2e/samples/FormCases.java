package dev.thalweg.e2e.samples;

import static dev.thalweg.e2e.samples.FormCase.NULL;
import static dev.thalweg.e2e.samples.FormCase.of;
import static dev.thalweg.e2e.samples.FormCase.untouched;

import java.util.List;
import java.util.stream.Stream;

/**
 * The cases of {@link SpringMvcIT}. Each use of {@code stores} is a difference that {@code docs/reference/forms.md} lists. The
 * first case of each field is in the gate.
 */
final class FormCases {
    private static final String SIZES = "|SMALL|MEDIUM|LARGE";
    private static final String ONE = "7c0e3a52-91d4-4b6f-8a20-5e1f9d3c7b01";
    private static final String OTHER = "d2b8f6a4-0c37-4e95-b1a8-3f7e6c5d9a02";

    private FormCases() {}

    static List<FormCase> all() {
        return Stream.of(booleans(), texts(), integers(), decimals(), keys(), times(), lists()).flatMap(List::stream)
                .toList();
    }

    // @formatter:off
    private static List<FormCase> booleans() {
        return List.of(
                of("optionalBoolean", "radio|1|0", "false", "1"),
                of("optionalBoolean", "radio|true|false", NULL, "false"),
                of("optionalBoolean", "written-radio|Y|N", "true", "Y"),
                of("optionalBoolean", "select||yes|no", "false", "yes"),
                of("optionalBoolean", "select||true|false", "true", ""),
                of("optionalBoolean", "select||TRUE|FALSE", NULL, "TRUE"),
                of("optionalBoolean", "written-select|none|true", "true", "none").shows("true").stores("false"),
                of("optionalBoolean", "checkbox|true", NULL, "true"),
                of("optionalBoolean", "checkbox|true", "true", ""),
                untouched("optionalBoolean", "checkbox|true", NULL),
                of("requiredBoolean", "select|on|off", "false", "on"),
                of("requiredBoolean", "checkbox|true", "false", "true"),
                of("requiredBoolean", "required checkbox|true", "true", "").stores("false"),
                of("requiredBoolean", "radio|1|0", "true", "0"),
                of("requiredBoolean", "radio|Yes|No", "false", "Yes"),
                of("requiredBoolean", "written-radio|ja|nein", "true", "ja").inGerman(),
                of("requiredBoolean", "written-select||true|false", "true", "").shows("true"),
                of("requiredBoolean", "text", "false", "yes"),
                of("requiredBoolean", "text", "true", "maybe"),
                untouched("requiredBoolean", "written-select|none|true", "false"));
    }

    private static List<FormCase> texts() {
        return List.of(
                of("optionalText", "checkbox|express", NULL, "express"),
                of("optionalText", "checkbox|express", "express", ""),
                of("optionalText", "text", NULL, " Größe <b> & 😀 "),
                of("optionalText", "text", "old", "").stores(NULL),
                of("optionalText", "textarea", "old", "one\ntwo").stores("one\ntwo"),
                of("optionalText", "email", NULL, "no address"),
                of("optionalText", "select||01|1|1.0", "1", "1.0"),
                of("optionalText", "required select||a|b", "a", ""),
                of("optionalText", "color", "#102030", "#a0b0c0"),
                untouched("optionalText", "color", NULL),
                untouched("optionalText", "text", "one\ntwo"),
                of("requiredText", "required select||a|b", "a", ""),
                of("requiredText", "text", "old", ""),
                of("requiredText", "required text", "old", ""),
                of("requiredText", "tel", "030 1", "+49 30 007"),
                of("requiredText", "radio|true|yes|1", "yes", "1"),
                of("requiredText", "select||a|b", "a", ""),
                of("requiredText", "checkbox|yes", "yes", "").stores(""),
                of("requiredText", "number", "7", "007"),
                untouched("requiredText", "select|1.0|2.0", "1").shows(""),
                untouched("requiredText", "textarea", "one\r\ntwo"));
    }

    private static List<FormCase> integers() {
        return List.of(
                of("optionalInt", "select||01|02|03", "2", "03"),
                of("optionalInt", "number", NULL, "0"),
                of("optionalInt", "number", "0", ""),
                of("optionalInt", "number", "1", "-2147483648"),
                of("optionalInt", "number", "1", "2147483648"),
                of("optionalInt", "text", "1", "1.5"),
                of("optionalInt", "text", "1", "1.250.000").inGerman().stores("1250000"),
                of("optionalInt", "checkbox|5", NULL, "5"),
                of("optionalInt", "checkbox|0", "0", ""),
                of("optionalInt", "required select||1|2", "1", ""),
                of("requiredInt", "radio|0|1|2", "0", "2"),
                of("requiredInt", "number", "3", ""),
                of("requiredInt", "text", "3", " +12 "),
                of("requiredInt", "text", "3", "twelve"),
                of("requiredInt", "range", "30", "0"),
                of("requiredInt", "checkbox|1", "0", "1"),
                of("requiredInt", "checkbox|1", "1", ""),
                untouched("requiredInt", "range", "150"),
                of("optionalLong", "number", NULL, "9007199254740991"),
                of("optionalLong", "text", "1", "9007199254740993").isRefused(),
                of("optionalLong", "select||10|20", "10", ""),
                of("longAsText", "text", "9007199254740993", "9223372036854775807"),
                of("longAsText", "text", "1", "9223372036854775808"),
                of("longAsText", "select|9007199254740992|9007199254740993", "9007199254740993", "9007199254740992"),
                of("longAsText", "number", "1", ""),
                of("optionalShort", "number", "-32768", "32767"),
                of("optionalShort", "number", "1", "32768"),
                of("optionalByte", "radio|-1|0|1", "0", "-1"),
                of("optionalByte", "number", "1", "128"),
                of("bigInteger", "radio|09007199254740992|09007199254740993", "9007199254740993", "09007199254740992"),
                of("bigInteger", "text", "0", "-123456789012345678901234567890"),
                of("bigInteger", "number", "1", "1.5"));
    }

    private static List<FormCase> decimals() {
        return List.of(
                of("optionalDouble", "select|0.5|1.0|1.5|2.0", "1.0", "2.0"),
                of("optionalDouble", "radio|0.0|0.50", "0.0", "0.50").inGerman(),
                of("optionalDouble", "select|1.0E-4|1.0E7", "1.0E7", "1.0E-4"),
                of("optionalDouble", "select|1.0|1|2", "1.0", "2").shows("1"),
                of("optionalDouble", "number", NULL, "1e-7"),
                of("optionalDouble", "number", "0.1", "1.7976931348623157e308"),
                of("optionalDouble", "text", "1.0E-7", "0.0000002").shows("0.0000001"),
                of("optionalDouble", "text", "2.5", "3,75").inGerman().shows("2,5").stores("3.75"),
                of("optionalDouble", "text", "2.5", "NaN").isRefused(),
                of("optionalDouble", "checkbox|1.0", "1.0", ""),
                of("optionalFloat", "select|0.1|1.0", "1.0", "0.1"),
                of("optionalFloat", "number", "0.1", "0.3"),
                of("optionalFloat", "text", "0.1", ""),
                of("amount", "select|0|7|19", "19.00", "7").shows("19"),
                of("amount", "radio|0|7.5|19", "0.00", "7.5").shows("0"),
                of("amount", "select||7.00|19.00", "7.00", ""),
                of("amount", "checkbox|4.9", "4.90", "").shows("4.9"),
                of("amount", "decimal", NULL, "0"),
                of("amount", "decimal", "1.00", "-123456789012345678901234567890.12"),
                of("amount", "number", "12.50", "12.3456"),
                of("amount", "decimal", "1.00", "1,250.50").stores("1250.50"),
                of("amount", "decimal", "12.50", "1.250,50").inGerman().shows("12,50").stores("1250.50"),
                of("amount", "text", "12.50", "1.250").inGerman().shows("12,50").isRefused(),
                of("amount", "select|0.5|1.5", "1.50", "0.5").inGerman().shows("1.5"),
                of("rate", "decimal", "0.0000001000", "0.0000002").shows("0.0000001000"),
                of("rate", "number", "0.0000000000", "1e-9").shows("0.0000000000"),
                of("rate", "select|0.1|0|0.0000001", "0.0000000000", "0.0000001").shows("0"),
                untouched("rate", "text", "-0.0000000005").inGerman().shows("-0,0000000005"),
                of("formattedAmount", "text", "1250.50", "2,500.75").shows("1250.50"),
                of("formattedAmount", "text", "1250.50", "2.500,75").inGerman().shows("1250,50"));
    }

    private static List<FormCase> keys() {
        return List.of(
                of("optionalEnum", "checkbox|LARGE", NULL, "LARGE"),
                of("optionalEnum", "checkbox|LARGE", "LARGE", ""),
                of("optionalEnum", "select|" + SIZES, NULL, "MEDIUM"),
                of("optionalEnum", "select|" + SIZES, "SMALL", ""),
                of("optionalEnum", "required select|" + SIZES, "SMALL", ""),
                of("optionalEnum", "radio|" + SIZES, "SMALL", ""),
                of("optionalEnum", "text", "SMALL", "HUGE"),
                untouched("optionalEnum", "select" + SIZES, NULL).shows(""),
                untouched("optionalEnum", "checkbox|LARGE", "SMALL"),
                of("requiredEnum", "radio" + SIZES, "SMALL", "LARGE"),
                of("requiredEnum", "required select|" + SIZES, "LARGE", "MEDIUM"),
                of("requiredEnum", "select|" + SIZES, "LARGE", "").isRefused(),
                untouched("requiredEnum", "select|SMALL|MEDIUM", "LARGE").shows(""),
                of("uuid", "select||" + ONE + "|" + OTHER, ONE, OTHER),
                of("uuid", "text", NULL, ONE),
                of("uuid", "text", ONE, "7c0e"),
                of("uuid", "text", ONE, ""),
                of("reference", "select||1|2|3", "2", "3"),
                of("reference", "select||1|2|3", "2", ""),
                of("reference", "required select||1|2|3", "2", ""),
                of("reference", "radio|1|2|3", NULL, "1"),
                of("reference", "checkbox|2", "2", ""));
    }

    private static List<FormCase> times() {
        return List.of(
                of("localDate", "date", NULL, "2032-02-29"),
                of("localDate", "date", "2031-03-04", ""),
                of("localDate", "date", "1582-10-10", "9999-12-31").inGerman(),
                of("localDate", "text", "2031-03-04", "2031-02-30"),
                of("localDate", "select|2031-03-04|2031-03-11", "2031-03-11", "2031-03-04"),
                of("formattedDate", "text", "2031-03-04", "05.03.2031").shows("2031-03-04").isRefused(),
                of("utilDate", "date", "2031-03-04", "1969-12-31"),
                of("utilDate", "date", "2031-03-04", ""),
                of("localTime", "select|09:00:00|09:30:00", "09:30", "09:00:00"),
                of("localTime", "time", NULL, "00:00"),
                of("localTime", "time", "23:59:59", ""),
                of("localTime", "radio|09:00|09:30", "09:00", "09:30"),
                of("localDateTime", "datetime-local", "2031-03-04T05:06", "2031-03-30T02:30"),
                of("localDateTime", "datetime-local", "2031-03-04T05:06:07", ""),
                untouched("localDateTime", "datetime-local", "2031-03-04T05:06:07.123456").shows("2031-03-04T05:06:07.123"),
                of("yearMonth", "month", "2031-03", "2032-12"),
                of("yearMonth", "text", NULL, "2032-13"),
                of("isoYear", "number", "2031", "1999"),
                of("isoYear", "select||2031|2032", NULL, "2032"),
                of("instant", "datetime-local", "2031-03-04T00:00:00Z", "2031-03-05T05:30").shows("2031-03-04T05:30")
                        .stores("2031-03-05T00:00:00Z"),
                of("instant", "text", NULL, "2031-03-05T06:00:00Z"),
                of("offsetDateTime", "datetime-local", NULL, "2031-03-05T05:30").stores("2031-03-05T00:00Z"),
                untouched("offsetDateTime", "datetime-local", "2031-03-04T01:00+01:00").shows("2031-03-04T05:30"),
                of("zonedDateTime", "datetime-local", NULL, "2031-03-05T05:30").stores("2031-03-05T00:00Z"));
    }

    private static List<FormCase> lists() {
        return List.of(
                of("textSet", "checkbox|a|b|c", "a,b", "b,c"),
                of("textSet", "multiple|1|1.0|01", "1.0", "01,1"),
                of("textSet", "checkbox|a", "a", ""),
                of("textSet", "checkbox|a|b", "a,z", "b").stores("b,z"),
                of("textSet", "required multiple|a|b", "a", "").stores(""),
                of("intSet", "checkbox|01|02|03", "1,2", "02,03"),
                of("intSet", "multiple|0|1|2", "", "0,2"),
                of("intSet", "multiple|0|1|2", "0,1", ""),
                of("doubleSet", "checkbox|0.5|1.0|2.0", "1.0", "2.0"),
                of("doubleSet", "multiple|0.5|1.0|2.0", "0.5,2.0", "1.0,2.0").inGerman(),
                of("amountSet", "checkbox|0|7|19", "0.00,19.00", "19,7").shows("0,19"),
                of("amountSet", "multiple|7|19", "19.00", "7").shows("19"),
                of("amountSet", "checkbox|7.00|19.00", "7.00", "19.00,7.00"),
                of("enumSet", "multiple" + SIZES, "SMALL", "LARGE,MEDIUM"),
                of("enumSet", "checkbox" + SIZES, "LARGE,SMALL", ""),
                of("booleanSet", "checkbox|1|0", "false", "1"),
                of("booleanSet", "multiple|yes|no", "", "no,yes"),
                of("booleanSet", "checkbox|true|false", "true", "false,true"),
                of("booleanSet", "written-checkbox|Y|N", "", "Y"),
                of("referenceSet", "checkbox|1|2|3", "1,2", "2,3"),
                of("referenceSet", "multiple|1|2|3", "3", ""),
                of("referenceSet", "checkbox|1|2", "1,3", "2").stores("2,3"));
    }
    // @formatter:on
}
