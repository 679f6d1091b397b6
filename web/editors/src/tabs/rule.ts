// The tab "Rule": an order whose edits DemoRule.java checks.
import { SharedCell } from "thalweg/full";
import source from "../../../../server-stub/src/main/java/dev/thalweg/stub/DemoRule.java";
import { openBoth, type Client, type Service } from "./clients.js";
import { button, element, enable, setText } from "./dom.js";
import { Frame, type Content, type Tab } from "./frame.js";

const SCHEMA = { initialObjects: { sandbags: SharedCell, approved: SharedCell } };
const STEP = 100;

export async function openOrder(service: Service, latency: HTMLInputElement): Promise<Tab> {
    const clients = await openBoth(service, "thalweg-demo-rule-", SCHEMA, ({ sandbags }) => sandbags.set(400), () => latency.valueAsNumber);
    // The method ends with the first brace at its own indentation.
    const method = /^ {4}static void check[^]*?^ {4}}/m.exec(source)![0];
    const lines = method.split(/\r?\n/).map((line) => element("span", {}, `${line.slice(4)}\n`));
    const middle = element("section", { class: "sequencer", "aria-label": "Java service" },
        element("div", { class: "station" }, element("h3", {}, "Java service"),
            element("p", { class: "note" }, "calls this method before it stores an edit"),
            element("pre", { tabindex: "0", role: "group", "aria-label": "The rule" }, element("code", { "data-rule": "" }, ...lines))));
    for (const { container } of clients) {
        container.onRejectedEdit(({ reason }) =>
            lines.forEach((line) => line.classList.toggle("rejecting", line.textContent.includes(`"${reason}"`))));
        container.on("dirty", () => lines.forEach((line) => line.classList.remove("rejecting")));
    }
    const { approved } = clients[0].container.initialObjects;
    // The rule sees only values that change, so A withdraws an approval that exists.
    const action = button("Break the rule: A approves", "race", () => approved.set(!approved.get()));
    const frame = new Frame({ clients, contents: clients.map(order), latency, action, middle });
    return {
        element: frame.element,
        shown: (name) => frame.show(name, "The service rejects an edit before others see it, and the author’s client takes it back."),
    };
}

function order({ container }: Client<typeof SCHEMA>): Content {
    const { sandbags, approved } = container.initialObjects;
    const amount = () => Number(sandbags.get() ?? 0);
    const fewer = button("−", "decrement", () => sandbags.set(Math.max(0, amount() - STEP)));
    const more = button("+", "increment", () => sandbags.set(amount() + STEP));
    fewer.ariaLabel = `${STEP} sandbags fewer`;
    more.ariaLabel = `${STEP} sandbags more`;
    const approve = button("", "approve", () => approved.set(!approved.get()));
    const rows = [row("sandbags", sandbags, () => String(amount()), fewer, more),
        row("approved", approved, () => (approved.get() ? "yes" : "no"), approve)];

    const seen = element("p", { class: "note received" });
    let received = 0;
    container.on("op", ({ messageType, local }) => (received += messageType === "op" && !local ? 1 : 0));
    return {
        elements: [element("ul", { class: "rows" }, ...rows.map((each) => each.element)), seen],
        update() {
            rows.forEach((each) => each.update());
            enable(fewer, amount() > 0);
            setText(approve, approved.get() ? "Withdraw" : "Approve");
            seen.dataset.received = String(received);
            setText(seen, `edits received from others: ${received}`);
        },
        state: () => JSON.stringify([sandbags.get(), approved.get()]),
    };
}

function row(key: string, cell: SharedCell, text: () => string, ...buttons: HTMLElement[]): { element: HTMLElement; update(): void } {
    const value = element("span", { class: "row-value" });
    const item = element("li", { class: "row", "data-key": key },
        element("span", { class: "row-name" }, key), value, element("span", { class: "row-actions" }, ...buttons));
    return {
        element: item,
        update() {
            setText(value, text());
            item.dataset.value = text();
            item.dataset.pending = String(cell.pending);
        },
    };
}
