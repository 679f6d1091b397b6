// One scenario for the functions of thalweg/vue and thalweg/angular, which have the same names after their prefix.
import "@angular/compiler";
import { createEnvironmentInjector, runInInjectionContext, signal } from "@angular/core";
import { createApplication } from "@angular/platform-browser";
import * as angular from "thalweg/angular";
import { injectComments } from "thalweg/comments/angular";
import { useComments } from "thalweg/comments/vue";
import { SchemaFactory, SharedMap, SharedString, SharedTree, ThalwegClient, TreeViewConfiguration } from "thalweg/app";
import { injectSuggestions } from "thalweg/suggestions/angular";
import { useSuggestions } from "thalweg/suggestions/vue";
import "thalweg/testing";
import * as vue from "thalweg/vue";
import { createApp, createSSRApp, effectScope, shallowRef } from "vue";
import { renderToString } from "vue/server-renderer";

const sf = new SchemaFactory("signals");
class Task extends sf.object("Task", { title: sf.string }) {}
const configuration = new TreeViewConfiguration({ schema: sf.array(Task) });
const schema = { initialObjects: { tasks: SharedTree, files: SharedMap, text: SharedString, comments: SharedMap } };
const initialize = ({ tasks, text }) => {
    tasks.viewWith(configuration).initialize([{ title: "mow" }]);
    text.insertText(0, "some words");
};

const FRAMEWORKS = {
    async vue(client) {
        const app = createApp({}).use(vue.ThalwegProvider, { client });
        const scope = effectScope();
        const functions = { ...vue, useComments, useSuggestions };
        return {
            call: (name, ...parameters) => app.runWithContext(() => scope.run(() => functions[`use${name}`](...parameters))),
            read: (ref) => ref.value,
            state(value) {
                const ref = shallowRef(value);
                return [() => ref.value, (next) => (ref.value = next)];
            },
            view: (element) => element,
            destroy: () => scope.stop(),
        };
    },
    async angular(client) {
        const injector = createEnvironmentInjector([angular.provideThalweg(client)], (await createApplication()).injector);
        const functions = { ...angular, injectComments, injectSuggestions };
        return {
            call: (name, ...parameters) => runInInjectionContext(injector, () => functions[`inject${name}`](...parameters)),
            read: (each) => each(),
            state(value) {
                const each = signal(value);
                return [each, each.set];
            },
            view: (nativeElement) => ({ nativeElement }),
            destroy: () => injector.destroy(),
        };
    },
};

async function shows(read, expected) {
    for (const limit = Date.now() + 30_000; JSON.stringify(read()) !== JSON.stringify(expected); await new Promise((next) => setTimeout(next, 5))) {
        if (Date.now() > limit) {
            throw new Error(`${read} is ${JSON.stringify(read())} instead of ${JSON.stringify(expected)}`);
        }
    }
}

window.scenario = async (framework) => {
    const service = ThalwegClient.inMemory();
    const bob = await service.client("Bob").open("garden", schema, { initialize });
    const his = bob.initialObjects.tasks.viewWith(configuration).root;
    const ada = service.client("Ada");
    let replace;
    let refusals = 0;
    // The service in memory never loses its history, so the test announces the replacement.
    const client = { open: async (id, ...rest) => {
        if (id === "secret") {
            throw new Error(refusals++ === 0 ? "refused" : "refused again");
        }
        return Object.assign(await ada.open(id, ...rest), { replaceWhenOutdated: (listener) => (replace = listener) });
    } };
    const { call, read, state, view, destroy } = await FRAMEWORKS[framework](client);

    const [id, setId] = state("secret");
    const { document: container, error, retry } = call("Document", id, schema);
    const parts = () => read(container)?.initialObjects;
    const root = call("Tree", () => parts()?.tasks, configuration);
    const tasks = call("Value", root);
    const [index, setIndex] = state(0);
    const title = call("Value", root, (array) => array[index()]?.title);
    const status = call("Status", container);
    const [others, setMine] = call("Presence", container, "tool");
    const files = call("Value", () => parts()?.files, (map) => ({ note: map.get("note"), photo: map.get("photo") }));
    const note = call("Structure", container, () => read(files)?.note, SharedString);
    const photo = call("BlobUrl", container, () => read(files)?.photo);
    const threads = call("Comments", () => parts() && { container: read(container), text: parts().text, user: { id: "Ada", name: "Ada" } });
    const suggested = call("Suggestions", () => parts() && { container: read(container), text: parts().text, user: { id: "Ada", name: "Ada" } });
    const input = document.body.appendChild(document.createElement("textarea"));
    const [allowed, setAllowed] = state(true);
    call("Input", view(input), () => parts() && { container: read(container), text: parts().text, editable: allowed });
    setMine("rake");
    await shows(() => [read(error)?.message, read(title), read(others), read(photo)], ["refused", undefined, [], {}]);
    await shows(() => input.disabled, true);
    retry();
    await shows(() => read(error)?.message, "refused again");

    setId("garden");
    await shows(() => [read(error), read(title), read(status)?.connectionState, input.value], [undefined, "mow", "connected", "some words"]);
    await shows(() => bob.presence.latest("tool").others().map(({ value }) => value), ["rake"]);
    bob.presence.latest("tool").set("spade");
    await shows(() => read(others).map(({ name, value }) => [name, value]), [["Bob", "spade"]]);
    setAllowed(false);
    await shows(() => input.disabled, true);

    const before = read(tasks);
    his[0].title = "mow twice";
    await shows(() => [read(title), read(tasks) === before], ["mow twice", true]);
    his.push({ title: "water" });
    setIndex(1);
    await shows(() => [read(title), read(tasks).length], ["water", 2]);

    service.pause();
    read(root)[1].title = "water all";
    await shows(() => read(status).dirty, true);
    service.resume();
    await shows(() => [read(status).dirty, his[1].title], [false, "water all"]);

    const string = bob.create(SharedString);
    string.insertText(0, "compost");
    bob.initialObjects.files.set("note", string.handle);
    await shows(() => read(note)?.getText(), "compost");
    bob.initialObjects.files.set("photo", await bob.uploadBlob(new TextEncoder().encode("pixels")));
    await shows(() => typeof read(photo).url, "string");
    const bytes = await (await fetch(read(photo).url)).text();
    await shows(() => bytes, "pixels");
    read(threads).comments.add({ from: 0, to: 4 }, "Which?");
    await shows(() => read(threads).threads.map(({ quote }) => quote), ["some"]);
    read(suggested).suggestions.suggest([{ retain: 10 }, { insert: " more" }]);
    read(suggested).suggestions.suggesting = true;
    await shows(() => [read(suggested).list.map(({ inserted }) => inserted), read(suggested).suggesting], [[" more"], true]);
    await read(container).synced();

    const previous = read(container);
    const next = await ada.open("garden", schema);
    await previous.close();
    replace({ container: next, cause: "restored", unsentEdits: [] });
    await shows(() => [read(container) === next, read(status).replaced?.cause], [true, "restored"]);
    his[1].title = "weed";
    await shows(() => [read(title), read(threads).threads.length, read(suggested).list.length], ["weed", 1, 1]);
    await shows(() => bob.presence.latest("tool").others().map(({ id, value }) => [id, value]), [[next.presence.myself, "rake"]]);

    setId("secret");
    await shows(() => [input.disabled, input.value], [true, ""]);
    destroy();
    await shows(() => [next.disposed, bob.presence.latest("tool").others(), input.disabled], [true, [], false]);
    service.close();
};

/** Returns the HTML of a component on a server, and how many documents it has opened. */
window.renderOnServer = async () => {
    let opened = 0;
    const setup = () => {
        const { document: container } = vue.useDocument("garden", schema);
        return () => (container.value ? "open" : "opening");
    };
    return [await renderToString(createSSRApp({ setup }).use(vue.ThalwegProvider, { client: { open: () => opened++ } })), opened];
};
