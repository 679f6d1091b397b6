package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.Seeds;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ada enters values, ticks, words and rows, also before the form is bound and several in a row while she is offline. Some
 * are rejected, and in half of the seeds the row is invalid from the start. After each step, "Saved" is
 * true, each reason is at its field, and each of her latest values is stored or shown.
 *
 * <p>{@code -Dthalweg.forms.first} and {@code -Dthalweg.forms.cases} choose the seeds.
 */
@Tag("interop")
@Tag("random")
class RejectedValuesRandomIT extends CompleteForms {
    private static final int STEPS = 16;
    private static final String ERRORS = """
            () => [...document.querySelectorAll("form [aria-describedby]")].flatMap((control) =>
                control.getAttribute("aria-describedby").split(" ")
                    .map((id) => [control.ariaLabel, document.getElementById(id).textContent]))""";
    private static final String SHOWN = """
            () => [...document.querySelectorAll("form :is(input:not([type=checkbox]), textarea)")]
                .map(({ value }) => value).join(" ")""";

    /** Ada's latest value by the labels of fields. Rows and words have themselves as keys. */
    private final Map<String, String> entered = new HashMap<>();
    private final List<String> steps = new ArrayList<>();
    private Random random;
    private boolean online = true;
    private boolean ticked;
    private int count = 100;

    static IntStream seeds() {
        int first = Integer.getInteger("thalweg.forms.first", 0);
        return IntStream.range(first, first + Integer.getInteger("thalweg.forms.cases", Seeds.scaled(4)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theFormSaysOnlyWhatIsTrue(int seed) throws IOException {
        random = new Random(new Random(seed).nextLong());
        if (seed % 2 == 1) {
            storeCity(INVALID);
        }
        show("");
        ada.evaluate("(html) => void (document.querySelector('main').innerHTML = html)", FORM);
        if (seed % 4 > 1) {
            tick();
            write("Budget", "" + ++count);
        }
        ada.evaluate("void bindForm(document.forms[0], { container, value: order })");
        for (int i = 0; i < STEPS; i++) {
            step();
            check();
        }
        setOnline(true);
        storeCity("Bonn");
        entered.remove("City");
        check();
    }

    private void step() {
        switch (random.nextInt(12)) {
            case 0, 1 -> {
                online = !online;
                steps.add(online ? "online" : "offline");
                setOnline(online);
            }
            case 2 -> write("Title", "t" + ++count);
            case 3 -> write("Budget", (random.nextBoolean() ? "9" : "") + ++count);
            case 4 -> write("City", "c" + ++count);
            case 5 -> tick();
            case 6 -> {
                String word = "w" + ++count;
                steps.add("types " + word);
                entered.put(word, word);
                labelled("Notes").press("Control+End");
                ada.keyboard().type(" " + word);
            }
            case 7, 8 -> addRow();
            case 9 -> correctRow();
            case 10 -> {
                steps.add("the colleague ticks");
                store(order -> {
                    if (!order.value().accepted().contains(Payment.INVOICE)) {
                        order.array("accepted", Payment.class).add(Payment.INVOICE);
                    }
                });
            }
            default -> {
                steps.add("the colleague sets the budget");
                // She has seen what is stored.
                entered.remove("Budget", stored().budget().map(String::valueOf).orElse(""));
                store(order -> order.set("budget", BigDecimal.valueOf(++count)));
            }
        }
    }

    private void write(String label, String value) {
        steps.add(label + " " + value);
        entered.put(label, value);
        labelled(label).click();
        type(labelled(label), value);
        labelled(label).blur();
    }

    private void tick() {
        steps.add("clicks the tick");
        ticked = !labelled("Card").isChecked();
        labelled("Card").click();
    }

    private void addRow() {
        String article = (random.nextBoolean() ? USED : "a") + ++count;
        steps.add("adds " + article);
        entered.remove(labelled("New article").inputValue());
        entered.put(article, article);
        add(article);
    }

    private void correctRow() {
        Locator last = labelled("Article").last();
        String article = "a" + ++count;
        steps.add("corrects the last row to " + article);
        entered.remove(last.inputValue());
        entered.put(article, article);
        last.click();
        enter(last, article);
        last.blur();
    }

    private Order stored() {
        return backend.read(parts -> parts.order().root().value());
    }

    private String storedNotes() {
        return backend.read(parts -> parts.objects().find(parts.order().root().value().notes(), SharedString.TYPE)
                .orElseThrow().getText());
    }

    private void check() {
        await(String.join("; ", steps)).atMost(Duration.ofSeconds(20)).pollInSameThread().pollDelay(Duration.ZERO)
                .during(Duration.ofMillis(100)).pollInterval(Duration.ofMillis(50)).untilAsserted(this::assertTruth);
    }

    @SuppressWarnings("unchecked")
    private void assertTruth() {
        if (online) {
            assertThat(ada.evaluate("container.dirty || container.connectionState")).isEqualTo("connected");
        }
        Order order = stored();
        String saved = order + storedNotes();
        String status = status().textContent();
        String shown = (String) ada.evaluate(SHOWN);
        List<List<String>> errors = (List<List<String>>) ada.evaluate(ERRORS);
        boolean hasTick = order.accepted().contains(Payment.CARD);
        assertThat(entered.values()).as("%s beside %s and %s", status, shown, saved).allMatch(
                value -> saved.contains(value) || !status.equals("Saved") && (shown + status + errors).contains(value));
        assertThat(labelled("Card").isChecked()).as("the tick").isEqualTo(ticked);
        if (status.equals("Saved")) {
            assertThat(shown.replace("\u200B", "").split("\\s+")).allMatch(saved::contains);
            assertThat(errors).allMatch(error -> error.getLast().equals(VIOLATION));
            assertThat(hasTick).as("the stored tick").isEqualTo(ticked);
        }
        boolean isInvalid = order.address().city().equals(INVALID);
        for (List<String> error : errors) {
            String label = error.getFirst();
            assertThat(switch (error.getLast()) {
                case TOO_MUCH -> label.equals("Budget");
                case IN_USE, "At most three lines" -> label.equals("New article");
                case VIOLATION -> label.equals("City") && isInvalid;
                case WAITS -> isInvalid;
                case String row when row.endsWith(WAITS) -> label.equals("New article") && isInvalid;
                case "This was not saved because of the field “Budget”." ->
                        errors.contains(List.of("Budget", TOO_MUCH));
                case String other -> other.contains("was changed to") && List.of("Budget", "City").contains(label);
            }).as("%s is true", error).isTrue();
        }
    }
}
