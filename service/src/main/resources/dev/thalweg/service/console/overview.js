/* The state of the service and charts of the last hour. */
import { get, poll } from "./api.js";
import { addressOf } from "./clients.js";
import { count, h, number, svg, table, time } from "./dom.js";

const HOUR = 3_600_000;
const MIN_SPAN = 5 * 60_000;
const WIDTH = 360;
const HEIGHT = 90;

const CHARTS = [
  { title: "Clients", lines: ["clients"], unit: "" },
  { title: "Documents in memory", lines: ["documents"], unit: "" },
  { title: "Operations per second", lines: ["operations"], unit: "" },
  { title: "Latency", lines: ["p50", "p99"], unit: " ms", names: ["median", "99th percentile"], note: "from receipt to broadcast" },
  { title: "Write time of the store", lines: ["write"], unit: " ms", note: "median" },
  { title: "Memory", lines: ["memory"], unit: " MB", note: "heap in use" },
];

/* Returns the smallest of 1, 2, 5, 10, 20, … that is at least a value. */
function ceiling(value) {
  const power = 10 ** Math.floor(Math.log10(Math.max(value, 1)));
  return [1, 2, 5, 10].map((step) => step * power).find((limit) => limit >= value);
}

function chart({ title, lines, unit, names, note }) {
  const now = h("span", { class: "figure" });
  const top = h("span", { class: "top" });
  const from = h("span");
  const drawing = svg("svg", { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: "none", role: "img" });
  const shown = h("figure", { class: "chart", "data-chart": lines[0] },
    h("figcaption", null, h("strong", null, title), now),
    h("div", { class: "plot" }, drawing, top),
    h("p", { class: "note axis" }, from, names ? h("span", { class: "legend" }, names.map((name) => h("span", null, name))) : h("span", null, note), h("span", null, "now")));

  function update(samples) {
    const last = samples.at(-1);
    const span = Math.min(HOUR, Math.max(MIN_SPAN, last.time - samples[0].time));
    const visible = samples.filter(({ time: at }) => at >= last.time - span);
    const limit = ceiling(Math.max(...visible.flatMap((sample) => lines.map((line) => sample[line]))));
    const x = (sample) => (WIDTH * (1 - (last.time - sample.time) / span)).toFixed(1);
    const y = (value) => (HEIGHT * (1 - value / limit)).toFixed(1);
    const grid = [0.25, 0.5, 0.75].flatMap((part) => [
      svg("line", { x1: 0, x2: WIDTH, y1: HEIGHT * part, y2: HEIGHT * part, class: "grid" }),
      svg("line", { x1: WIDTH * part, x2: WIDTH * part, y1: 0, y2: HEIGHT, class: "grid" })]);
    const curves = lines.map((line, index) => {
      const points = visible.map((sample) => `${x(sample)},${y(sample[line])}`).join(" ");
      return [index === 0 && svg("polygon", { points: `${x(visible[0])},${HEIGHT} ${points} ${WIDTH},${HEIGHT}`, class: "area" }),
        svg("polyline", { points, class: `line line-${index}` })];
    });
    drawing.replaceChildren(...grid, ...curves.flat().filter(Boolean));
    const text = lines.map((line) => number(last[line])).join(" / ") + unit;
    now.textContent = text;
    top.textContent = number(limit) + unit;
    from.textContent = `−${number(Math.round(span / 60_000))} min`;
    const highest = Math.max(...visible.map((sample) => sample[lines.at(-1)]));
    drawing.setAttribute("aria-label", `${title}: now ${text}, at most ${number(highest)}${unit} since ${time(visible[0].time)}`);
  }
  return { shown, update };
}

export async function overviewView(at) {
  const charts = CHARTS.map(chart);
  const stamp = h("span", { class: "stamp" });
  const open = h("div");
  let samples = [];

  async function update() {
    const { samples: newer, full } = await get(`console/activity?after=${samples.at(-1)?.time ?? 0}`, at.signal);
    if (newer.length > 0) {
      samples = [...samples, ...newer].filter(({ time: then }) => then >= newer.at(-1).time - HOUR);
      charts.forEach((each) => each.update(samples));
      const { clients, documents } = samples.at(-1);
      const text = full ? `Read-only — ${full}` : `In service — ${count(clients, "client")}, ${count(documents, "document")} in memory`;
      if (stamp.textContent !== text) stamp.textContent = text;
      stamp.classList.toggle("warning", Boolean(full));
    }
  }
  let last = "";

  /* The documents with most clients. */
  async function updateOpen() {
    const documents = new Map();
    for (const { tenant, document, localFirst, user } of (await get("console/clients", at.signal)).clients) {
      const key = JSON.stringify({ tenant, document, localFirst });
      documents.set(key, [...documents.get(key) ?? [], user || "unnamed"]);
    }
    const most = [...documents].sort((one, other) => other[1].length - one[1].length).slice(0, 8);
    if (last !== (last = JSON.stringify(most))) {
      open.replaceChildren(table("Open documents", [
        { title: "Document", cell: ([key]) => h("a", { href: addressOf(JSON.parse(key)) }, JSON.parse(key).document) },
        { title: "Tenant", cell: ([key]) => h("code", null, JSON.parse(key).tenant) },
        { title: "Clients", cell: ([, users]) => number(users.length) },
        { title: "Users", cell: ([, users]) => [...new Set(users)].slice(0, 6).join(", ") },
      ], most, "No document is open."));
    }
  }
  await Promise.all([poll(at.signal, 2500, update, at.report), poll(at.signal, 5000, updateOpen, at.report)]);
  return [h("section", null,
    h("div", { class: "head" }, h("h1", null, "Overview"), stamp),
    h("div", { class: "charts" }, charts.map(({ shown }) => shown))),
  h("section", null, h("h2", null, "Open documents"), open)];
}
