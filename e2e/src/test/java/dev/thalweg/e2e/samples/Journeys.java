package dev.thalweg.e2e.samples;

import static dev.thalweg.e2e.samples.Journey.of;
import static dev.thalweg.e2e.samples.Journey.Mode.SAVE;
import static dev.thalweg.e2e.samples.Journey.Mode.TAG;

import java.util.List;
import java.util.stream.Stream;

/** The journeys of {@link SpringMvcIT}. Each use of {@code stores} is a difference that {@code docs/reference/forms.md} lists. */
final class Journeys {
    private static final String LYON = "#city [value=Lyon]";
    private static final String BARGE = "#carrier [value=Barge]";
    private static final String ADDED = "name=apex; contacts[3].name=dora";

    private Journeys() {}

    static List<Journey> all() {
        return Stream.of(dependentSelects(), scriptedTexts(), widgets(), layouts(), rows()).flatMap(List::stream)
                .toList();
    }

    // @formatter:off
    private static List<Journey> dependentSelects() {
        return List.of(
                of("emptied city", "cities", user -> user.choose("country", "f"), "country=FR; city=").mayAsk("city"),
                of("reported city", "cities?with=change", user -> user.chooseByKeys("country", "f"), "country=FR; city="),
                of("required city", "cities?with=required", user -> user.chooseByKeys("country", "f").choose("city", "p"),
                        "country=FR; city=Paris").mayAsk("city"),
                of("required and reported city", "cities?with=required,change",
                        user -> user.choose("country", "f").choose("city", "l"), "country=FR; city=Lyon"),
                // The browser does not submit the plain form.
                of("forgotten city", "cities?with=required,change", user -> user.choose("country", "f"), "")
                        .stores(TAG, "country=FR; city="),
                of("fetched cities", "cities?with=fetch", user -> user.choose("country", "f").sees(LYON), "country=FR; city=")
                        .mayAsk("city"),
                of("fetched and reported cities", "cities?with=fetch,required,change",
                        user -> user.choose("country", "f").sees(LYON).choose("city", "l"), "country=FR; city=Lyon").mayAsk("city"),
                of("cities from htmx", "cities?with=htmx,required",
                        user -> user.choose("country", "f").sees(LYON).choose("city", "p"), "country=FR; city=Paris").mayAsk("city"),
                of("late cities", "cities?with=late", user -> user.sees("#city", "Bonn").enter("#name", "apex"), "name=apex"),
                of("restored carrier", "carriers?with=restore", user -> user.choose("country", "f").sees(BARGE), "country=FR")
                        .mayAsk("carrier"),
                of("returning carrier", "carriers", user -> user.choose("country", "f").sees(BARGE), "country=FR; carrier=")
                        .mayAsk("carrier").stores(SAVE, "carrier=Post").stores(TAG, "carrier=Post"));
    }

    private static List<Journey> scriptedTexts() {
        return List.of(
                of("masks of the page", "masks", user -> user.enter("#phone", "0405550199"),
                        "phone=(040) 555-0199; fax=(030) 765-4321").formats("fax"),
                of("masks of a button", "masks?with=button",
                        user -> user.enter("#name", "apex").click("#toggle").sees("#fax", "(030) 765-4321").click("#toggle"),
                        "name=apex; phone=(030) 123-4567; fax=(030) 765-4321").formats("phone", "fax"),
                of("mask of a tab", "tabs?with=mask",
                        user -> user.click("#contact-tab").sees("#phone", "(030) 123-4567").enter("#street", "quay"),
                        "street=quay; phone=(030) 123-4567").formats("phone"),
                of("formatters", "formatter", user -> user.enter("#price", "7.5").enter("#code", "xy2").click("#phone"),
                        "price=7.5; code=XY2; phone=030 1234567").formats("phone"),
                of("writable total", "total", user -> user.enter("#quantity", "4"), "quantity=4; total=50").mayAsk("total"),
                of("unchanged total", "total", user -> user.enter("#quantity", "5").enter("#price", "5"), "quantity=5; price=5")
                        .mayAsk("total"),
                of("reported total", "total?with=readonly,change", user -> user.enter("#quantity", "4"), "quantity=4; total=50"),
                of("read-only total", "total?with=readonly", user -> user.enter("#quantity", "4"), "quantity=4; total=50")
                        .stores(TAG, "total=25"),
                of("fetched number", "invoice", user -> user.click("#next").sees("#invoice", "R-1042"), "invoice=R-1042")
                        .mayAsk("invoice"));
    }

    private static List<Journey> widgets() {
        return List.of(
                of("flatpickr", "flatpickr", user -> user.click(".shown").click(day("March 21, 2031")), "ordered=2031-03-21"),
                of("date picker of jQuery UI", "datepicker",
                        user -> user.click("#shown").sees("#ui-datepicker-div:not([style*=opacity])").click("[data-date='22']"),
                        "due=2031-04-22").mayAsk("due"),
                of("autocomplete", "autocomplete", user -> user.enter("#supplier", "bi").click(".ui-menu-item"),
                        "supplier=Birch; supplierId=2"),
                of("searchable selects", "searchable",
                        user -> search(user, ".select2-selection", "ita").click(".ts-control").sees(".ts-control input:focus").type("fr")
                                .click(".ts-dropdown [data-value=FR]:only-child"),
                        "country=IT; markets=[DE, FR]"));
    }

    private static List<Journey> layouts() {
        return List.of(
                of("shown and enabled fields", "delivery",
                        user -> user.click("#delivered").enter("#street", "quay").enter("#phone", "555"),
                        "delivered=on; street=quay; phone=555"),
                of("tabs and form-check", "tabs",
                        user -> user.click("[for=active]").click("[for=premium]").click("#contact-tab").enter("#street", "quay")
                                .click("#terms-tab"),
                        "active=; plan=premium; street=quay"),
                of("modal", "modal",
                        user -> user.click("#open").sees("#address:focus").enter("#street", "quay").enter("#city", "ulm").click("#done"),
                        "street=quay; city=ulm"),
                of("search by htmx", "search?with=htmx", Journeys::addAfterSearch, ADDED),
                of("search in a Turbo frame", "search?with=turbo", Journeys::addAfterSearch, ADDED));
    }

    private static List<Journey> rows() {
        return List.of(
                of("labels in rows", "row-labels",
                        user -> user.click(row(3, ".form-check-label")).click(row(2, ".form-label")).press("Control+a").type("bobby"),
                        "contacts[1].name=bobby; contacts[2].newsletter=on"),
                of("widgets in rows", "row-widgets",
                        user -> search(user, row(2, ".select2-selection"), "sup").click(row(3, ".shown")).click(day("January 24, 2030")),
                        "contacts[1].department=Support; contacts[2].joined=2030-01-24"),
                of("dialogs in rows", "row-dialog",
                        user -> user.click(row(2, ".edit")).enter("dialog[open] input", "bobby").click("dialog[open] .ok")
                                .click(row(3, ".edit")).enter("dialog[open] input", "cyril").click("dialog[open] .cancel"),
                        "contacts[1].name=bobby"),
                of("new rows", "new-row",
                        user -> user.enter("#next input", "dora").click("#next .shown").click(day("May 14, 2031")).click("#add")
                                .enter("#next input", "eve").click("#add"),
                        "contacts[3].name=dora; contacts[3].joined=2031-05-14; contacts[4].name=eve"));
    }
    // @formatter:on

    private static void addAfterSearch(Visitor user) {
        user.enter("#name", "apex").enter("#next input", "do").enter("[name=words]", "do").click("#find")
                .sees(".person")
                .click("#next input").press("End").type("ra").click("#add");
    }

    /** Chooses the only match in Select2. */
    private static Visitor search(Visitor user, String select, String words) {
        return user.click(select).click(".select2-search__field").type(words)
                .sees(".select2-results__option--highlighted:only-child").press("Enter");
    }

    private static String day(String label) {
        return ".flatpickr-calendar.open [aria-label='" + label + "']";
    }

    private static String row(int number, String selector) {
        return "#contacts > li:nth-of-type(" + number + ") " + selector;
    }
}
