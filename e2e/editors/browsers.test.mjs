// Uses editors, forms and stores with real keys in a browser that a WebDriver server controls. OtherBrowsersIT runs it.
// usage: node browsers.test.mjs DRIVER_URL PAGE_URL SERVICE_URL
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { text as textOf } from "node:stream/consumers";
import { after, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";

const [driver, page, url] = process.argv.slice(2);
const [BACKSPACE, TAB, ENTER, CONTROL, END] = "\uE003\uE004\uE006\uE009\uE010";
const AMOUNT = "#ada [name=amount]";
const CONTROLS = { tiptap: ".tiptap", quill: ".ql-editor", codemirror: ".cm-content", form: "textarea" };

async function request(path, body, method = "POST") {
    const response = await fetch(`${driver}/session${path}`, { method, body: JSON.stringify(body), headers: { "Content-Type": "application/json" } });
    const { value } = await response.json();
    assert(response.ok, `${path}: ${value?.error} ${value?.message}`);
    return value;
}

const { sessionId } = await request("", { capabilities: {} });
after(() => request(`/${sessionId}`, undefined, "DELETE"));

const send = (command, body = {}) => request(`/${sessionId}/${command}`, body);
const evaluate = (expression) => send("execute/sync", { script: `const { ada, bob } = window.users ?? {}; return ${expression};`, args: [] });
const click = async (value) => send(`element/${Object.values(await send("element", { using: "css selector", value }))[0]}/click`);
const keys = (actions) => send("actions", { actions: [{ type: "key", id: "keyboard", actions }] });
const stroke = (value, between = []) => [{ type: "keyDown", value }, ...between, { type: "keyUp", value }];
const type = (text) => keys([...text].flatMap((key) => stroke(key)));
const control = (key) => keys(stroke(CONTROL, stroke(key)));

async function until(expression, expected = true) {
    for (const end = Date.now() + 30_000; Date.now() < end && !isDeepStrictEqual(await evaluate(expression), expected);) {
        await setTimeout(50);
    }
    assert.deepEqual(await evaluate("window.errors"), []);
    assert.deepEqual(await evaluate(expression), expected);
}

const loaded = () => until("bob !== undefined");
const open = (id = randomUUID()) => send("url", { url: `${page}?${new URLSearchParams({ url, id })}` }).then(loaded).then(() => id);
const bothShow = (name, text) => until(`[ada.shown().${name}, bob.shown().${name}]`, [text, text]);

async function append(user, name, text) {
    await click(`#${user} ${CONTROLS[name]}`);
    await control(END);
    await type(text);
}

for (const name of ["tiptap", "quill", "codemirror"]) {
    test(`two users type in ${name}, and one undoes`, async () => {
        await open();
        await append("ada", name, `low tidy${BACKSPACE}e${ENTER}at`);
        await bothShow(name, "low tide\nat");
        await append("bob", name, "6");
        await bothShow(name, "low tide\nat6");
        await append("ada", name, " pm");
        await bothShow(name, "low tide\nat6 pm");
        await click(`#bob ${CONTROLS[name]}`);
        await control("z");
        await bothShow(name, "low tide\nat pm");
    });
}

test("keys make a suggestion, which another user accepts", async () => {
    await open();
    await append("ada", "tiptap", "pier 12");
    await bothShow("tiptap", "pier 12");
    await evaluate("bob.suggestions.suggesting = true");
    await append("bob", "tiptap", `${BACKSPACE}${BACKSPACE}34`);
    await until("ada.suggestions.list().map(({ deleted, inserted }) => [deleted, inserted])", [["12", "34"]]);
    await evaluate("ada.suggestions.acceptAll()");
    await bothShow("tiptap", "pier 34");
});

test("a form writes finished values", async () => {
    await open();
    await append("ada", "form", `rope${TAB}125`);
    await bothShow("form", "rope");
    assert.equal(await evaluate("ada.fields.has('amount')"), false);
    await click("#ada [name=urgent]");
    await until("[bob.fields.get('amount'), bob.fields.get('urgent')]", [125, true]);
});

test("undo stays in its control, and ends at the value of another user", async () => {
    await open();
    await append("ada", "form", `rope${TAB}125${ENTER}`);
    await until("bob.fields.get('amount')", 125);
    await evaluate("bob.fields.set('amount', 7)");
    await until(`document.querySelector("${AMOUNT}").value`, "7");
    // Without the click, the form would assume that the user has not seen the new value, and ask.
    await click(AMOUNT);
    await type(`${END}3`);
    for (const [key, expected] of [["z", "7"], ["z", "7"], ["z", "7"], ["y", "73"]]) {
        await control(key);
        assert.equal(await evaluate(`document.querySelector("${AMOUNT}").value`), expected);
    }
    await type(TAB);
    await until("bob.fields.get('amount')", 73);
    await bothShow("form", "rope");
});

test("a typo in a number leaves the stored one, and undo removes it", async () => {
    await open();
    await click(AMOUNT);
    await type(`12${ENTER}`);
    await until("bob.fields.get('amount')", 12);
    await type(`-${ENTER}`);
    assert.equal(await evaluate("ada.fields.get('amount')"), 12);
    await control("z");
    await type(`5${TAB}`);
    await until("bob.fields.get('amount')", 125);
});

test("a submission waits for an edit, and has the values and files of its click", async (t) => {
    const bodies = [];
    const server = createServer(async (received, response) => {
        bodies.push(...received.method === "POST" ? [await textOf(received)] : []);
        response.setHeader("Content-Type", "text/html").end("<script>errors = []</script>");
    }).listen(0, "127.0.0.1");
    t.after(() => server.close().closeAllConnections());
    await once(server, "listening");
    await open();
    await evaluate(`document.body.insertAdjacentHTML("afterbegin", \`<form id="send" method="post" enctype="multipart/form-data">
        <input name="to" value="pier"><input name="scan" type="file"><input name="none" type="file">
        <button name="copies" value="2" formaction="http://127.0.0.1:${server.address().port}/sent">Send</button></form>\`)`);
    await evaluate(`((files) => (files.items.add(new File(["Signed"], "slip.txt")), document.forms.send.scan.files = files.files, true))(new DataTransfer())`);
    await evaluate("ada.connections[0].disconnect()");
    await click(AMOUNT);
    await type("12");
    await click("#send button");
    await evaluate("document.forms.send.reset()");
    await until("document.querySelector('.thalweg-unsaved:modal') !== null");
    await evaluate("void ada.connections[0].connect()");
    await until("location.pathname", "/sent");
    assert.equal(bodies.length, 1);
    assert.match(bodies[0], /"to"\s+pier\s.+filename="slip.txt".+Signed\s.+"none"; filename="".+"copies"\s+2\s/s);
});

test("keys reach a code block that begins with the caret of another user", async () => {
    await open();
    await append("bob", "tiptap", "``` ");
    await until("document.querySelector('#ada pre .thalweg-caret') !== null");
    await click("#ada pre");
    await type("make");
    await until("['ada', 'bob'].map((user) => users[user].shown().tiptap.trim())", ["make", "make"]);
});

const disconnect = () => evaluate("Promise.all(ada.connections.map((each) => (each.disconnect(), each.stored())))");
/* WebKit keeps the page in its back/forward cache, where it must not block the store. */
const followLink = () => click("#ada a").then(() => until("location.search === '?away' && 'errors' in window"));
const WAYS = {
    back: () => followLink().then(() => send("back")).then(loaded),
    link: (id) => followLink().then(() => open(id)),
    reload: () => send("refresh").then(loaded),
};

for (const name of Object.keys(CONTROLS)) {
    test(`the last offline edit in ${name} survives leaving the page`, async () => {
        const id = await open();
        let typed = "";
        for (const [way, leave] of Object.entries(WAYS)) {
            await disconnect();
            await append("ada", name, name === "form" && way === "reload" ? way + TAB : way);
            await leave(id);
            // A page from the browser's back/forward cache is still disconnected.
            await evaluate("ada.connections.forEach((each) => each.connect())");
            await bothShow(name, typed += way);
        }
    });
}

test("a number that is still being typed survives leaving the page", async () => {
    const id = await open();
    let typed = "";
    for (const [i, leave] of Object.values(WAYS).entries()) {
        await click(AMOUNT);
        await type(`${END}${i + 1}`);
        await leave(id);
        await until(`document.querySelector("${AMOUNT}").value`, typed += i + 1);
        if (leave === WAYS.reload) {
            // Only some browsers leave the control before a reload, and so finish its value.
            await click(AMOUNT);
            await type(ENTER);
        }
        await until("bob.fields.get('amount')", Number(typed));
    }
});

test("the controls keep their values when the page returns from the back/forward cache", async () => {
    await open();
    await evaluate(`document.querySelector("#ada form").autocomplete = "off"`);
    await append("ada", "form", `rope${TAB}125`);
    await click("#ada [name=urgent]");
    await until("bob.fields.get('urgent')", true);
    await WAYS.back();
    // WebKit's reset is the first task of the page.
    await send("execute/async", { script: "setTimeout(arguments[0])", args: [] });
    await until(`(({ reason, amount, urgent }) => [reason.value, amount.value, urgent.checked])(document.querySelector("#ada form"))`,
        ["rope", "125", true]);
    await until("document.querySelector('#ada [aria-invalid]')", null);
});

test("the last edit survives in a page that returns after another one has used its store", async () => {
    const id = await open();
    await disconnect();
    await send("url", { url: `${page}?${new URLSearchParams({ url, id, second: true })}` }).then(loaded);
    await disconnect();
    await send("back").then(loaded);
    await disconnect();
    await append("ada", "form", `anchor${TAB}`);
    await WAYS.reload();
    await bothShow("form", "anchor");
});
