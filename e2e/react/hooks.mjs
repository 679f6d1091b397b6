// Renders the hooks with React in StrictMode, against real services. Prints the name of each test that has passed.
// usage: node --preserve-symlinks hooks.mjs URL EMPTY_URL FOLDER, where EMPTY_URL is another service
import assert from "node:assert/strict";
import { resolveObjectURL } from "node:buffer";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Window } from "happy-dom";
import { Activity, Component, createElement as h, memo, StrictMode, Suspense, useEffect } from "react";
import { renderToString } from "react-dom/server";
import { useComments } from "thalweg/comments/react";
import {
    Codec, InsecureTokenProvider, SchemaFactory, SharedCounter, SharedMap, SharedString, SharedTree, ThalwegClient,
    TreeViewConfiguration,
} from "thalweg/full";
import {
    ClientSuspense, ThalwegProvider, useBlobUrl, useClient, useDocument, usePresence, useStatus, useStructure, useText, useTree, useValue,
} from "thalweg/react";
import { useSuggestions } from "thalweg/suggestions/react";

const [url, emptyUrl, folder] = process.argv.slice(2);
const dom = new Window();
Object.assign(globalThis, { window: dom, document: dom.document });
globalThis.navigator ??= dom.navigator;
const { createRoot, hydrateRoot } = await import("react-dom/client");
// React reports misused hooks here.
const warnings = [];
console.error = (...parts) => warnings.push(parts.join(" "));

const sf = new SchemaFactory("hooks");
class Card extends sf.object("Card", { id: sf.identifier, title: sf.string, votes: sf.number }) {}
const configuration = new TreeViewConfiguration({ schema: sf.array(Card) });
const schema = { initialObjects: { votes: SharedCounter, names: Codec.string().in(SharedMap), tree: SharedTree } };
const tokens = (name) => new InsecureTokenProvider("12345", name);
let id;

/** Returns a client that lists the documents that it has opened. */
function clientOf(name, at = url, tokenProvider = tokens(name)) {
    const client = new ThalwegClient({ url: at, tokenProvider });
    const opened = [];
    return { opened, open: (...parameters) => client.open(...parameters).then((document) => opened[opened.push(document) - 1]) };
}

async function until(condition, describe = () => String(condition)) {
    for (const deadline = Date.now() + 60_000; !condition(); await sleep(5)) {
        assert.ok(Date.now() < deadline, `${describe()} ${warnings}`);
    }
}

function mount(client, children) {
    const element = dom.document.createElement("div");
    const root = createRoot(element, { onCaughtError() {} });
    const page = {
        element,
        render: (next) => root.render(h(StrictMode, null, h(ThalwegProvider, { client }, h(Suspense, { fallback: "opening" }, next)))),
        shows: (text) => until(() => element.textContent === text, () => `"${element.textContent}" instead of "${text}"`),
    };
    page.render(children);
    return page;
}

class Boundary extends Component {
    state = {};
    static getDerivedStateFromError = (error) => ({ error });
    render() {
        return this.state.error ? `failed: ${this.state.error.status ?? this.state.error.message}` : this.props.children;
    }
}

function Votes({ store }) {
    return `${useValue(useDocument(id, schema, { store }).initialObjects.votes, (votes) => votes.value)};`;
}

function describe({ connectionState, dirty, stored, closed }) {
    return [connectionState, dirty && "dirty", stored && "stored", closed?.status].filter(Boolean).join(" ");
}

const tests = {
    async sharing() {
        let release;
        const gate = new Promise((resolve) => (release = resolve));
        const ada = clientOf("Ada", url, { fetchToken: (request) => gate.then(() => tokens("Ada").fetchToken(request)) });
        const page = mount(ada, [h(Votes, { key: 1 }), h(Votes, { key: 2 })]);
        await page.shows("opening");
        release();
        await page.shows("0;0;");
        (await clientOf("Ben").open(id, schema)).initialObjects.votes.increment(2);
        await page.shows("2;2;");
        assert.equal(ada.opened.length, 1);
        page.render(null);
        await until(() => ada.opened[0].disposed);
    },

    async hiding() {
        const ada = clientOf("Ada");
        const votes = h(Votes);
        const page = mount(ada, h(Activity, { mode: "visible" }, votes));
        await page.shows("0;");
        page.render(h(Activity, { mode: "hidden" }, votes));
        await until(() => ada.opened[0].disposed);
        page.render(h(Activity, { mode: "visible" }, votes));
        (await clientOf("Ben").open(id, schema)).initialObjects.votes.increment(1);
        await page.shows("1;");
    },

    async unsent() {
        const [ada, ben] = [clientOf("Ada"), clientOf("Ben")];
        const pages = [mount(ada, h(Votes)), mount(ben, h(Votes))];
        await Promise.all(pages.map((page) => page.shows("0;")));
        const [offline] = ada.opened;
        offline.disconnect();
        offline.initialObjects.votes.increment(1);
        for (const page of pages) {
            page.render(null);
            await page.shows("");
        }
        // Ben's document was left later.
        await until(() => ben.opened[0].disposed);
        assert.equal(offline.disposed, false);
        offline.connect();
        await until(() => offline.disposed);
        await mount(ben, h(Votes)).shows("1;");
    },

    async failures() {
        let allowed = false;
        const ada = clientOf("Ada", url, {
            fetchToken: (request) => (allowed ? tokens("Ada").fetchToken(request) : Promise.reject({ canRetry: false })),
        });
        const page = mount(ada, h(Boundary, null, h(Votes)));
        await page.shows("failed: 403");
        allowed = true;
        let attempt = 0;
        await until(() => {
            if (page.element.textContent === "failed: 403") {
                page.render(h(Boundary, { key: attempt++ }, h(Votes)));
            }
            return page.element.textContent === "0;";
        });
        await mount(undefined, h(Boundary, null, h(Votes))).shows("failed: useDocument needs a <ThalwegProvider> with a client above it");
        await mount(ada, h(Boundary, null, h(() => useValue(undefined, String))))
            .shows("failed: the source must be a tree node or an object of Thalweg with events, was undefined");
    },

    async "two failures"() {
        // The second refusal comes after the first one would be forgotten.
        const refused = [];
        const ada = clientOf("Ada", url, {
            async fetchToken({ documentId }) {
                refused.push(documentId);
                await sleep(documentId === "slow" ? 3_000 : 1_200);
                throw { canRetry: false };
            },
        });
        const Title = ({ name }) => useDocument(name, schema).id;
        const pages = [["quick", "slow"], ["slow", "quick"]].map((names, index) =>
            mount(index === 0 ? ada : { open: ada.open }, names.map((name) => h(Boundary, { key: name }, h(Title, { name })))));
        await Promise.all(pages.map((page) => page.shows("failed: 403failed: 403")));
        assert.deepEqual(refused.sort(), ["quick", "quick", "slow", "slow"]);
    },

    async cards() {
        const ben = await clientOf("Ben").open(id, schema, {
            initialize: ({ tree }) => tree.viewWith(configuration)
                .initialize(Array.from({ length: 1000 }, (_, index) => ({ id: `${index}`, title: "", votes: 0 }))),
        });
        const view = ben.initialObjects.tree.viewWith(configuration);
        const [rendered, selected] = [new Set(), new Set()];
        let mounted = false;
        const Item = memo(({ card }) => {
            rendered.add(card.id);
            return useValue(card, ({ id: key, title }) => selected.add(key) && { title }).title;
        });
        function List() {
            rendered.add("list");
            useEffect(() => void (mounted = true), []);
            const cards = useValue(useTree(useDocument(id, schema).initialObjects.tree, configuration));
            return cards.map((card) => h(Item, { card, key: card.id }));
        }
        const page = mount(clientOf("Ada"), h(List));
        await until(() => mounted);
        const after = async (edit, text) => {
            rendered.clear();
            selected.clear();
            edit(view.root);
            await page.shows(text);
            return [...rendered];
        };
        assert.deepEqual(await after((cards) => (cards[500].title = "a"), "a"), ["500"]);
        assert.deepEqual([...selected], ["500"]);
        // Card 7 does not show its votes.
        assert.deepEqual(await after((cards) => [cards[7].votes++, cards[900].title = "b"], "ab"), ["900"]);
        assert.deepEqual(await after((cards) => cards.moveToStart(900), "ba"), ["list"]);
        assert.deepEqual(await after((cards) => cards.removeAt(0), "a"), ["list"]);
        await after(() => (view.root = [{ id: "new", title: "c", votes: 0 }]), "c");
    },

    async releases() {
        const initialize = ({ tree }) => tree.viewWith(configuration).initialize([{ title: "a", votes: 0 }]);
        const old = await clientOf("Ben").open(id, schema, { initialize });
        class Note extends sf.object("Note", { title: sf.string }) {}
        const next = new TreeViewConfiguration({ schema: sf.array([Card, Note]) });
        function List() {
            const items = useTree(useDocument(id, schema).initialObjects.tree, next);
            return h("button", { onClick: () => items.push(new Note({ title: "b" })) }, useValue(items).map(({ title }) => title));
        }
        const viewer = new ThalwegClient({ url, tokenProvider: tokens("Cy"), mode: "read" });
        const pages = [mount(clientOf("Ada"), h(List)), mount(viewer, h(List))];
        await Promise.all(pages.map((page) => page.shows("a")));
        // Rendering has not upgraded the document, so the previous release still works.
        old.initialObjects.tree.viewWith(configuration).root.push({ title: "c", votes: 0 });
        await Promise.all(pages.map((page) => page.shows("ac")));
        pages[0].element.querySelector("button").click();
        await Promise.all(pages.map((page) => page.shows("acb")));
    },

    async sources() {
        const document = await clientOf("Ada").open(id, schema);
        const { names } = document.initialObjects;
        function Name({ name }) {
            // An edit between rendering and subscribing.
            useEffect(() => void (names.keys().length || names.set("first", "Ada")), []);
            return `${useValue(names, () => names.get(name)).value} ${useValue(document, () => document.canUndo)}`;
        }
        const page = mount(undefined, h(Name, { name: "first" }));
        await page.shows("Ada true");
        names.set("second", "Ben");
        page.render(h(Name, { name: "second" }));
        await page.shows("Ben true");
        // A result that never equals the previous one must not cause endless rendering.
        await mount(undefined, h(() => useValue(names, () => new Set(names.keys())).size)).shows("2");
    },

    async status() {
        for (const [store, offline] of [[undefined, "disconnected dirty"], [join(folder, "documents"), "disconnected dirty stored"]]) {
            const ada = clientOf("Ada");
            const page = mount(ada, h(() => describe(useStatus(useDocument(id, schema, { store })))));
            await page.shows("connected stored");
            const [document] = ada.opened;
            document.disconnect();
            document.initialObjects.votes.increment(1);
            await page.shows(offline);
            document.connect();
            await page.shows("connected stored");
        }
    },

    async drafts() {
        const client = new ThalwegClient({ url, tokenProvider: tokens("Ada") });
        const document = await client.open(id, schema, {
            initialize: ({ tree }) => tree.viewWith(configuration).initialize([{ title: "Mast", votes: 0 }]),
        });
        const draft = await client.draft(id, schema);
        let cards;
        const page = mount(undefined, h(() => {
            cards = useTree(draft.initialObjects.tree, configuration);
            const { dirty, readOnly } = useStatus(draft);
            return `${useValue(cards, ([card]) => `${card.title} ${card.votes}`)} ${dirty} ${readOnly}`;
        }));
        await page.shows("Mast 0 false false");
        cards[0].title = "Boom";
        document.initialObjects.tree.viewWith(configuration).root[0].votes = 3;
        await document.synced();
        await page.shows("Boom 0 true false");
        await assert.rejects(draft.mergeIfUnchanged(), { status: 409 });
        await page.shows("Boom 3 true false");
        await draft.merge();
        await page.shows("Boom 3 false true");
    },

    async presence() {
        function Others({ mine }) {
            const [others, setMine] = usePresence(useDocument(id, schema), "selection");
            useEffect(() => setMine(mine), [mine, setMine]);
            return `[${others.map(({ name, value }) => `${name} ${value.card}`)}]`;
        }
        const ada = mount(clientOf("Ada"), h(Others, { mine: { card: 1 } }));
        const ben = mount(clientOf("Ben"), h(Others));
        await ben.shows("[Ada 1]");
        ben.render([h(Others, { key: "own", mine: { card: 2 } }), h(Votes, { key: "votes" })]);
        await ada.shows("[Ben 2]");
        ben.render([h(Votes, { key: "votes" })]);
        await ada.shows("[]");
    },

    async client() {
        const client = clientOf("Ada");
        await mount(client, h(() => String(useClient() === client))).shows("true");
    },

    async handles() {
        const ben = await clientOf("Ben").open(id, { initialObjects: { root: SharedMap } });
        const string = ben.create(SharedString);
        string.insertText(0, "notes");
        ben.initialObjects.root.set("parts", [string.handle, await ben.uploadBlob(Uint8Array.of(1, 2, 3))]);
        await ben.synced();
        let blob;
        function Parts() {
            const document = useDocument(id, { initialObjects: { root: SharedMap } });
            const parts = useValue(document.initialObjects.root, (root) => root.get("parts"));
            return parts && h(Loaded, { document, parts });
        }
        function Loaded({ document, parts }) {
            blob = useBlobUrl(document, parts[1]).url;
            return `${useStructure(document, parts[0], SharedString).getText()} ${useStructure(document, parts[0], SharedMap)} ${!!blob}`;
        }
        const page = mount(clientOf("Ada"), h(Parts));
        await page.shows("notes undefined true");
        assert.deepEqual([...new Uint8Array(await resolveObjectURL(blob).arrayBuffer())], [1, 2, 3]);
        page.render(null);
        await until(() => !resolveObjectURL(blob));

        // A handle may name a blob by its Git id, and so exist before it.
        const early = { type: "__fluid_handle__", url: `/_blobs/${createHash("sha1").update("blob 4\0late").digest("hex")}` };
        function Late() {
            const { url: found, error } = useBlobUrl(useDocument(id, { initialObjects: { root: SharedMap } }), early);
            return found ? "found" : `missing ${error?.status}`;
        }
        page.render(h(Late));
        await page.shows("missing 404");
        await ben.uploadBlob(new TextEncoder().encode("late"));
        await page.shows("found");
    },

    async replacement() {
        // An address that leads to one service first, and to the other one later.
        let target = new URL(url);
        const sockets = [];
        const proxy = createServer((inner) => {
            const outer = connect(Number(target.port), target.hostname);
            sockets.push(inner, outer);
            inner.on("error", () => {}).pipe(outer.on("error", () => {})).pipe(inner);
        }).listen(0, "127.0.0.1");
        await once(proxy, "listening");
        const states = new Set();
        function Replaced() {
            const document = useDocument(id, schema);
            const { replaced, closed } = useStatus(document);
            const [, setMine] = usePresence(document, "selection");
            useEffect(() => setMine("here"), [setMine]);
            states.add(closed?.status);
            return replaced && `${replaced.cause} ${replaced.previous.initialObjects.votes.value} ${replaced.unsentEdits.length}`;
        }
        const ada = clientOf("Ada", `http://127.0.0.1:${proxy.address().port}`);
        const page = mount(ada, [h(Votes, { key: 1 }), h(Replaced, { key: 2 })]);
        await page.shows("0;");
        const [first] = ada.opened;
        first.initialObjects.votes.increment(1);
        await first.synced();
        first.disconnect();
        first.initialObjects.votes.increment(1);
        const other = await clientOf("Ben", emptyUrl).open(id, schema, { initialize: ({ votes }) => votes.increment(7) });
        target = new URL(emptyUrl);
        sockets.forEach((socket) => socket.destroy());
        first.connect();
        await page.shows("7;recreated 2 2");
        other.initialObjects.votes.increment(1);
        await page.shows("8;recreated 2 2");
        await until(() => other.presence.latest("selection").others()[0]?.value === "here");
        assert.deepEqual([...states], [undefined]);
    },

    async server() {
        const ada = clientOf("Ada");
        const app = (client, Fallback) => h(StrictMode, null, h(ThalwegProvider, { client }, h(Fallback, { fallback: "opening" }, h(Votes))));
        assert.match(renderToString(app(ada, Suspense)), /ClientSuspense.*opening/s);
        const element = dom.document.createElement("div");
        element.innerHTML = renderToString(app(undefined, ClientSuspense));
        assert.equal(element.textContent, "opening");
        hydrateRoot(element, app(ada, ClientSuspense), { onRecoverableError: console.error });
        await until(() => element.textContent === "0;");
        assert.equal(ada.opened.length, 1);
        // A document that the server has opened itself.
        const [document] = ada.opened;
        assert.equal(renderToString(h(() => `${useValue(document.initialObjects.votes, (votes) => votes.value)} ${
            useStatus(document).dirty} ${usePresence(document, "selection")[0].length}`)), "0 false 0");
    },

    async comments() {
        const commented = { initialObjects: { text: SharedString, comments: SharedMap } };
        const seen = {};
        function Threads({ name }) {
            const container = useDocument(id, commented);
            const { text } = container.initialObjects;
            const { comments, threads, canComment } = useComments({ container, text, user: { id: name, name } });
            seen[name] = { container, text, comments, renders: (seen[name]?.renders ?? 0) + 1 };
            return `${canComment} ${threads.map(({ quote, orphaned, comments: { length } }) => `${quote} ${length} ${orphaned}`)}`;
        }
        const pages = ["Ada", "Ben"].map((name) => mount(clientOf(name), h(Threads, { name })));
        const show = (text) => Promise.all(pages.map((page) => page.shows(text)));
        await show("true ");
        const { text, comments } = seen.Ada;
        text.insertText(0, "one two three");
        const thread = comments.add({ from: 4, to: 7 }, "Why?");
        await show("true two 1 false");
        const { renders } = seen.Ben;
        text.insertText(5, "w");
        await until(() => seen.Ben.text.getText() === "one twwo three");
        assert.equal(seen.Ben.renders, renders);
        seen.Ben.comments.reply(thread, "Because");
        text.removeText(3, 8);
        await show("true two 2 true");
        assert.equal(seen.Ada.comments, comments);
    },

    async suggestions() {
        const suggested = { initialObjects: { text: SharedString } };
        const seen = {};
        function List({ name }) {
            const container = useDocument(id, suggested);
            const { text } = container.initialObjects;
            const { suggestions, list, suggesting } = useSuggestions({ container, text, user: { id: name, name } });
            seen[name] = { text, suggestions, renders: (seen[name]?.renders ?? 0) + 1 };
            return `${suggesting} ${list.map(({ author, inserted }) => `${author.name} ${inserted}`)}`;
        }
        const [ada, ben] = ["Ada", "Ben"].map((name) => mount(clientOf(name), h(List, { name })));
        await Promise.all([ada.shows("false "), ben.shows("false ")]);
        seen.Ada.suggestions.suggesting = true;
        seen.Ada.suggestions.suggest([{ insert: "new" }]);
        await Promise.all([ada.shows("true Ada new"), ben.shows("false Ada new")]);
        const { renders } = seen.Ben;
        seen.Ada.text.insertText(0, "all ");
        await until(() => seen.Ben.text.getText() === "all new");
        assert.equal(seen.Ben.renders, renders);
        seen.Ben.suggestions.acceptAll();
        await ada.shows("true ");
    },

    async text() {
        let ada;
        function Text({ options }) {
            const opened = useText(id, options);
            ada = options.store ? opened : ada;
            return `${useValue(opened.text, (text) => text.text)}: ${describe(useStatus(opened))}`;
        }
        const page = mount(undefined, h(Text, { options: { url, tokenProvider: tokens("Ada"), store: join(folder, "texts") } }));
        const other = mount(undefined, h(Text, { options: { url, tokenProvider: tokens("Ben") } }));
        await page.shows(": connected stored");
        ada.text.insert(0, "on");
        await page.shows("on: connected stored");
        ada.session.disconnect();
        ada.text.insert(2, " off");
        await page.shows("on off: disconnected dirty stored");
        ada.session.connect();
        await page.shows("on off: connected stored");
        await other.shows("on off: connected stored");
        page.render(null);
        await until(() => ada.session.state === "closed");
    },
};

for (const [name, test] of Object.entries(tests)) {
    id = `${name}-${Date.now()}`;
    await test();
    assert.deepEqual(warnings, []);
    console.log(name);
}
process.exit(0);
