// Two users try in Chromium what docs/shared-page.md and docs/inbox-and-new-rows.md have added to the application in the folder shop.
// tools/scripts/test-tutorial passes the application's address, the browser, and a folder for screenshots.
import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import { chromium } from "playwright-core";

const [url, executablePath, screenshots] = process.argv.slice(2);
const browser = await chromium.launch({ executablePath });
const errors = [];

const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
const saved = (page) => page.locator("thalweg-status").getByText("Saved", { exact: true }).waitFor();

async function logIn(name) {
  const page = await browser.newPage();
  page.setDefaultTimeout(90_000);
  page.on("pageerror", (error) => errors.push(error));
  await page.goto(`${url}/products/1`);
  await page.getByLabel("Username").fill(name);
  await page.getByLabel("Password").fill("secret");
  await press(page, "Sign in");
  await saved(page);
  return page;
}

async function enter(page, label, value) {
  await page.getByLabel(label, { exact: true }).fill(value);
  await page.keyboard.press("Enter");
}

async function until(what, condition) {
  for (const end = Date.now() + 90_000; !await condition(); await setTimeout(200)) {
    assert.ok(Date.now() < end, what);
  }
}

const row = async (page, id) => (await page.request.get(`${url}/products/${id}/row`)).json();
const [ada, bob] = [await logIn("ada"), await logIn("bob")];

await enter(ada, "Name", "Hose");
await until("the other window follows", async () => await bob.getByLabel("Name", { exact: true }).inputValue() === "Hose");
await enter(bob, "Price", "-1");
await bob.locator("form").getByText("must be greater than 0").waitFor();
await enter(bob, "Price", "12.5");

await ada.getByRole("textbox", { name: "Description" }).click();
await ada.keyboard.press("Control+End");
await ada.keyboard.type(" at night");
await until("the table has the edits", async () => {
  const { name, price, description } = await row(ada, 1);
  return name === "Hose" && price === 12.5 && description === '<p class="lead">Quiet motor at night</p>';
});
await bob.locator("thalweg-history").getByText("ada").first().waitFor();

await ada.getByLabel("Price", { exact: true }).click();
await press(ada, "Add comment");
await ada.keyboard.type("Is that net?\n");
await bob.getByText("Is that net?").waitFor();
await saved(ada);
await press(ada, "New product");
await ada.waitForURL("**/products/2");
await saved(ada);
await enter(ada, "Name", "Valve");
await until("the new row is edited", async () => (await row(ada, 2)).name === "Valve");

await press(bob, "Reply");
await bob.keyboard.type("Yes, it is\n");
await until("the bell counts the reply", async () => {
  await ada.reload();
  await saved(ada);
  return (await ada.locator("thalweg-inbox").innerText()).includes("1");
});
await ada.locator("thalweg-inbox button").first().click();
await ada.getByRole("link", { name: /Hose/ }).click();
await ada.locator("thalweg-threads").getByText("Yes, it is").waitFor();
await ada.screenshot({ path: `${screenshots}/shared-page.png`, fullPage: true, animations: "disabled" });

const elsewhere = await logIn("bob");
elsewhere.on("websocket", () => errors.push("the logout has disconnected the user's other session"));
const logout = await (await bob.request.get(`${url}/logout`)).text();
await bob.request.post(`${url}/logout`, { form: { _csrf: logout.match(/name="_csrf"[^>]* value="([^"]+)"/)[1] } });
await bob.locator("thalweg-status").getByText("Your session has ended").first().waitFor();
await enter(elsewhere, "Name", "Nozzle");
await until("the user's other session goes on", async () => await ada.getByLabel("Name", { exact: true }).inputValue() === "Nozzle");
assert.equal(await bob.getByLabel("Name", { exact: true }).isEditable(), false);
assert.notEqual(await bob.getByLabel("Name", { exact: true }).inputValue(), "Nozzle");

await browser.close();
assert.deepEqual(errors, []);
