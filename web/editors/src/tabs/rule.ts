// The tab "Rule": an order whose edits DemoRule.java checks.
import { SharedCell } from "thalweg/full";
import { markShown } from "../../../../integrations/js/stores/shown.js";
import source from "../../../../server-stub/src/main/java/dev/thalweg/stub/DemoRule.java";
import { openBoth, type Client, type Service } from "./clients.js";
import { button, element, enable, setText } from "./dom.js";
import { Frame, type Content, type Tab } from "./frame.js";

const SCHEMA = { initialObjects: { sandbags: SharedCell, approved: SharedCell } };
const STEP = 100;

export async function openOrder(service: Service, latency: HTMLInputElement): Promise<Tab> {
    const clients = await openBoth(
        service,
        "thalweg-demo-rule-",
        SCHEMA,
        ({ sandbags }) => sandbags.set(400),
        () => latency.valueAsNumber,
    );
    // The method ends with the first brace at its own indentation.
    const method = /^ {4}static void check[^]*?^ {4}}/m.exec(source)![0];
    const lines = method.split(/\r?\n/).map((line) => element("span", {}, `${line.slice(4)}\n`));
    const middle = element(
        "section",
        { class: "sequencer", "aria-label": "Java service" },
        element(
            "div",
            { class: "station" },
            element("h3", {}, "Java service"),
            element("p", { class: "note" }, "calls this method before it stores an edit"),
            element(
                "pre",
                { tabindex: "0", role: "group", "aria-label": "The rule" },
                element("code", { "data-rule": "" }, ...lines),
            ),
        ),
    );
    for (const { container } of clients) {
        container.onRejectedEdit(({ reason }) =>
            lines.forEach((line) => line.classList.toggle("rejecting", line.textContent.includes(`"${reason}"`))),
        );
        container.on("dirty", () => lines.forEach((line) => line.classList.remove("rejecting")));
    }
    const contents = clients.map(order);
    // The rule sees only values that change, so A withdraws an approval that exists.
    const action = button("Break the rule: A approves", "race", () => contents[0].toggleApproval());
    const frame = new Frame({ title: "Rule", clients, contents, latency, action, middle });
    return {
        element: frame.element,
        shown: (name) =>
            frame.show(
                name,
                "The service rejects an edit before others see it, and the author’s client takes it back.",
            ),
    };
}

/** The order in one client. */
function order({ container }: Client<typeof SCHEMA>): Content & { toggleApproval(): void } {
    const { sandbags, approved } = container.initialObjects;
    /* Why the last edit of a field was rejected. */
    const reasons = new Map<string, string>();
    container.onRejectedEdit((rejected) => {
        if (rejected.field) {
            reasons.set(rejected.field, rejected.reason);
            // As forms do, so that thalweg-status does not repeat the reason.
            markShown(container, rejected, { withWork: true, settled: () => true });
        }
    });
    const amount = () => Number(sandbags.get() ?? 0);
    const add = (bags: number) => {
        reasons.delete("sandbags");
        sandbags.set(Math.max(0, amount() + bags));
    };
    const toggleApproval = () => {
        reasons.delete("approved");
        approved.set(!approved.get());
    };
    const fewer = button("−", "decrement", () => add(-STEP));
    const more = button("+", "increment", () => add(STEP));
    fewer.ariaLabel = `${STEP} sandbags fewer`;
    more.ariaLabel = `${STEP} sandbags more`;
    const approve = button("", "approve", toggleApproval);
    const rows = [
        row("sandbags", sandbags, () => String(amount()), fewer, more),
        row("approved", approved, () => (approved.get() ? "yes" : "no"), approve),
    ];

    const seen = element("p", { class: "note received" });
    let received = 0;
    container.on("op", ({ messageType, local }) => (received += messageType === "op" && !local ? 1 : 0));
    return {
        elements: [element("ul", { class: "rows" }, ...rows.map((each) => each.element)), seen],
        update() {
            rows.forEach((each) => each.update(reasons));
            enable(fewer, amount() > 0);
            setText(approve, approved.get() ? "Withdraw" : "Approve");
            seen.dataset.received = String(received);
            setText(seen, `edits received from others: ${received}`);
        },
        state: () => JSON.stringify([sandbags.get(), approved.get()]),
        toggleApproval,
    };
}

function row(key: string, cell: SharedCell, text: () => string, ...buttons: HTMLElement[]) {
    /* The last value that the service has accepted. A reason is about that one. */
    let saved = text();
    const value = element("span", { class: "row-value" });
    const reason = element("span", { class: "row-note pending-note", role: "alert" });
    const item = element(
        "li",
        { class: "row", "data-key": key },
        element("span", { class: "row-name" }, key),
        value,
        element("span", { class: "row-actions" }, ...buttons),
        reason,
    );
    return {
        element: item,
        update(reasons: Map<string, string>) {
            if (!cell.pending && text() !== saved) {
                saved = text();
                reasons.delete(key);
            }
            setText(value, text());
            setText(reason, reasons.get(key) ?? "");
            item.dataset.value = text();
            item.dataset.pending = String(cell.pending);
        },
    };
}
