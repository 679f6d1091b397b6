// The users of rights.mjs write and review an offer in Chromium: Ada on a desktop, Bob on a phone.
// tools/scripts/test-tutorial passes the application's address, the browser, and a folder for screenshots.
import assert from "node:assert/strict";
import { chromium } from "playwright-core";

const [url, executablePath, screenshots] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath });
const errors = [];

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const saved = (page) => page.locator("thalweg-status").getByText("Saved", { exact: true }).first().waitFor();
const styleOf = (locator, name) => locator.evaluate((element, property) => getComputedStyle(element)[property], name);
const downloaded = (page) => page.evaluate(() => performance.getEntriesByType("resource")
  .filter(({ name }) => name.includes("/assets/")).reduce((sum, { transferSize }) => sum + transferSize, 0));

async function show(page, name, fullPage = false) {
  const { width } = page.viewportSize();
  await page.screenshot({ path: `${screenshots}/${name}-${width}.png`, fullPage, animations: "disabled" });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width, `${name} fits the window`);
}

async function logIn(name, device) {
  const page = await browser.newPage(device);
  page.setDefaultTimeout(90_000);
  page.on("pageerror", (error) => errors.push(error));
  await page.goto(url);
  await page.getByLabel("Name").fill(name);
  await page.getByLabel("Password").fill("ten letters");
  await show(page, "login");
  await press(page, "Log in");
  await page.getByRole("button", { name: "New offer" }).waitFor();
  return page;
}

async function enter(control, value) {
  await control.fill(value);
  await control.blur();
}

function select(page, words) {
  return page.locator(".tiptap").evaluate(({ editor }, wanted) => editor.state.doc.descendants((node, start) => {
    if (node.text?.includes(wanted)) {
      const from = start + node.text.indexOf(wanted);
      editor.commands.setTextSelection({ from, to: from + wanted.length });
      editor.view.focus();
    }
  }), words);
}

const ada = await logIn("ada", { viewport: { width: 1280, height: 860 } });
const first = await downloaded(ada);
assert.ok(first > 0);
console.log(`The first page view downloads ${Math.round(first / 1000)} kB of scripts and styles.`);
await press(ada, "New offer");
const title = "Rigging for the harbour crane";
await enter(ada.getByLabel("Title"), title);
assert.equal(await downloaded(ada), 0, "the second page view takes them from the cache");
await enter(ada.getByLabel("Valid until"), "2030-06-30");
for (const [row, [article, price]] of [["Steel rope, 120 m", "1840.50"], ["Fitting and load test", "960.00"]].entries()) {
  await press(ada, "Add item");
  await enter(ada.getByLabel("Article").nth(row), article);
  await enter(ada.getByLabel("Price").nth(row), price);
}
await ada.locator(".tiptap").press("Control+End");
await ada.keyboard.type(" The price includes:\n- delivery to the site\ndisposal of the old ropes\none inspection after six months");
const item = ada.locator(".tiptap li").first();
assert.deepEqual([await styleOf(item, "display"), await styleOf(item, "listStyleType")], ["list-item", "disc"]);
await saved(ada);

const offer = ada.url();
const listed = ada.getByRole("listitem").filter({ hasText: title });
// The projection writes the title when the edits pause.
do {
  await ada.goto(url);
  await ada.getByRole("listitem").first().waitFor();
} while (await listed.count() === 0);
await listed.getByLabel("User").fill("bob");
await listed.getByLabel("Role").selectOption("REVIEWER");
await press(listed, "Share");
await listed.getByText("bob now has the role REVIEWER.").waitFor();
await show(ada, "list");
await ada.goto(offer);

const bob = await logIn("bob", { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });
await show(bob, "list");
await bob.getByRole("link", { name: title }).click();
await bob.getByText("30 days").waitFor();
await select(bob, "30");
await bob.keyboard.type("14");
await ada.locator(".tiptap .thalweg-insertion").getByText("14").waitFor();
await select(ada, "one inspection");
await ada.getByRole("button", { name: "Add comment" }).first().click();
await ada.keyboard.type("Is one enough for a crane of this age?");
await press(ada, "Send");
await bob.locator(".tiptap .thalweg-comment").waitFor();
await saved(ada);
assert.equal(await styleOf(ada.getByLabel("Suggestion by bob"), "backgroundColor"), "rgb(255, 255, 255)");
await show(ada, "offer");
await show(bob, "offer", true);
await ada.getByLabel("Title").focus();
const tag = await bob.locator(".thalweg-editor").boundingBox();
const field = await bob.getByLabel("Title").boundingBox();
assert.ok(Math.abs(tag.y - field.y) < field.height, "a user's name is at their field");
await bob.locator(".tiptap .thalweg-comment").tap();
await bob.getByRole("button", { name: "Close" }).waitFor();
await show(bob, "thread");

await ada.getByLabel("Status").selectOption("APPROVED");
await enter(ada.getByLabel("Price").first(), "1");
await ada.locator("form").getByText("The prices of an approved offer cannot be changed").waitFor();
await ada.getByText("History", { exact: true }).first().click();
await ada.locator("thalweg-history").getByText("bob").first().waitFor();
assert.ok(await ada.getByRole("button", { name: "Add item" }).isDisabled());
await show(ada, "rejected", true);
await ada.setViewportSize(bob.viewportSize());
await show(ada, "rejected", true);
await bob.getByText("Total: 2800.50").waitFor();

await press(bob, "Log out");
await bob.waitForURL("**/login");
await ada.getByLabel("Price").first().press("Escape");
await ada.context().clearCookies();
await press(ada, "Log out");
await ada.waitForURL("**/login*");
assert.deepEqual(errors, []);
await browser.close();
