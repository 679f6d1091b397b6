// Links to sections of the page. Panels above a section load while the page scrolls past them, and may change their height.
// Until the user scrolls, this script keeps the section at its position.

// The time after which a page that has loaded no longer moves.
const LONGEST_MILLIS = 10_000;
const main = document.querySelector("main");
let release = () => {};

function hold(target) {
  release();
  const over = new AbortController();
  const height = new ResizeObserver(() => target.scrollIntoView({ behavior: "instant" }));
  release = () => {
    over.abort();
    height.disconnect();
  };
  for (const event of ["wheel", "touchmove", "pointerdown", "keydown"]) {
    addEventListener(event, release, { signal: over.signal, passive: true, capture: true });
  }
  let timer;
  const wait = () => {
    timer = setTimeout(() => (document.querySelector("[aria-busy=true]") ? wait() : release()), LONGEST_MILLIS);
  };
  wait();
  over.signal.addEventListener("abort", () => clearTimeout(timer));
  height.observe(main);
}

function show(target) {
  if (target.matches("details")) {
    target.open = true;
  }
  hold(target);
}

// A parameter such as table=stations has the name of the section with that document.
function showShared(earlier) {
  const before = new URLSearchParams(earlier.slice(1));
  const [section] = [...new URLSearchParams(location.hash.slice(1))]
    .flatMap(([key, name]) => (name && name !== before.get(key) && document.getElementById(key)) || []);
  if (section) {
    // At once, because the panel may reload the page, which then keeps this position.
    section.scrollIntoView({ behavior: "instant" });
    show(section);
  }
}

const linked = document.getElementById(location.hash.slice(1));
if (linked) {
  show(linked);
} else if (performance.getEntriesByType("navigation")[0]?.type === "navigate") {
  showShared("");
}
addEventListener("hashchange", ({ oldURL }) => showShared(new URL(oldURL).hash));

addEventListener("click", (event) => {
  const link = event.target.closest?.('a[href^="#"]');
  const target = link && document.getElementById(link.hash.slice(1));
  if (!target) {
    return;
  }
  // The fragment of the address contains the names of the shared documents, so a link within the page must not replace it.
  if (location.hash.includes("=")) {
    event.preventDefault();
    target.focus({ preventScroll: true });
  }
  show(target);
});
