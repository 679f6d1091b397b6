/* The state of the service and charts of the last hour. */
import { get } from "./api.js";
import { addressOf } from "./clients.js";
import { count, h, number, section, svg, table, time } from "./dom.js";

const HOUR = 3_600_000;
const MIN_SPAN = 5 * 60_000;
const WIDTH = 360;
const HEIGHT = 90;

const CHARTS = [
  { title: "Clients", lines: ["clients"], unit: "" },
  { title: "Documents in memory", lines: ["documents"], unit: "" },
  { title: "Operations per second", lines: ["operations"], unit: "" },
  { title: "Latency of service documents", lines: ["p50", "p99"], unit: " ms", names: ["median", "99th percentile"], note: "from receipt to broadcast" },
  { title: "Write time of service documents", lines: ["write"], unit: " ms", note: "median" },
  { title: "Memory", lines: ["memory"], unit: " MB", note: "heap in use" },
];

/* Returns the smallest of 1, 2, 5, 10, 20, … that is at least a value. */
function ceiling(value) {
  const power = 10 ** Math.floor(Math.log10(Math.max(value, 1)));
  return [1, 2, 5, 10].map((step) => step * power).find((limit) => limit >= value);
}

function chart({ title, lines, unit, names, note }, samples) {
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
  const text = lines.map((line) => number(last[line])).join(" / ") + unit;
  const highest = Math.max(...visible.map((sample) => sample[lines.at(-1)]));
  const drawing = svg("svg", {
    viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: "none", role: "img",
    "aria-label": `${title}: now ${text}, at most ${number(highest)}${unit} since ${time(visible[0].time)}`,
  }, grid, curves);
  return h("figure", { class: "chart", "data-chart": lines[0] },
    h("figcaption", null, h("strong", null, title), h("span", { class: "figure" }, text)),
    h("div", { class: "plot" }, drawing, h("span", { class: "top" }, number(limit) + unit)),
    h("p", { class: "note axis" }, h("span", null, `−${number(Math.round(span / 60_000))} min`),
      names ? h("span", { class: "legend" }, names.map((name) => h("span", null, name))) : h("span", null, note), h("span", null, "now")));
}

/* The documents with most clients. */
function openDocuments(clients) {
  const documents = new Map();
  for (const { tenant, document, localFirst, user } of clients) {
    const key = JSON.stringify({ tenant, document, localFirst });
    documents.set(key, [...documents.get(key) ?? [], user || "unnamed"]);
  }
  return table("Open documents", [
    { title: "Document", cell: ([key]) => h("a", { href: addressOf(JSON.parse(key)) }, JSON.parse(key).document) },
    { title: "Tenant", cell: ([key]) => h("code", null, JSON.parse(key).tenant) },
    { title: "Clients", cell: ([, users]) => number(users.length) },
    { title: "Users", cell: ([, users]) => [...new Set(users)].slice(0, 6).join(", ") },
  ], [...documents].sort((one, other) => other[1].length - one[1].length).slice(0, 8), "No document is open.", ([key]) => key);
}

export async function overviewView(at) {
  const earlier = at.state.samples ?? [];
  const [{ samples: newer, full }, { clients }] = await Promise.all([
    get(`console/activity?after=${earlier.at(-1)?.time ?? 0}`, at.signal), get("console/clients", at.signal)]);
  const last = newer.at(-1) ?? earlier.at(-1);
  const samples = [...earlier, ...newer].filter(({ time: then }) => then >= last.time - HOUR);
  at.state.samples = samples;
  const load = last ? ` — ${count(last.clients, "client")}, ${count(last.documents, "document")} in memory` : "";
  return [h("section", null,
    h("div", { class: "head" }, h("h1", null, "Overview"), h("span", { class: full ? "stamp warning" : "stamp" }, full ? `Read-only — ${full}` : `In service${load}`)),
    last && h("div", { class: "charts" }, CHARTS.map((each) => chart(each, samples)))),
  section("Open documents", openDocuments(clients))];
}
