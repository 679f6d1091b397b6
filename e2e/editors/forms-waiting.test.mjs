// Values that wait for the required fields of their optional object, while another user creates it and the page is reloaded.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { ThalwegClient } from "thalweg/app";
import { CHECKBOX, FormUser, LISTS, SELECT } from "./form-pages.mjs";

async function open(t, components) {
    const service = ThalwegClient.inMemory();
    const folder = mkdtempSync(join(tmpdir(), "forms-"));
    const users = ["Ada", "Bob"].map((name) => new FormUser(name, service.client(name, { store: join(folder, name) }), components));
    for (const user of users) {
        await user.open();
    }
    t.after(async () => {
        await Promise.all(users.map(({ container }) => container.close()));
        service.close();
        FormUser.clearStorage();
        rmSync(folder, { recursive: true, force: true });
    });
    const settle = async () => {
        await Promise.all(users.map(({ container }) => container.synced()));
        await service.settled();
        await setTimeout();
    };
    const enter = (user, name, value) => {
        user.enter(name, value);
        user.focus();
        return settle();
    };
    const reload = async (user) => {
        user.hide();
        // A browser runs the microtasks of a listener.
        await Promise.resolve();
        await user.reload();
        await settle();
    };
    const create = (user) => enter(user, "payment.count", "2").then(() => enter(user, "payment.amount", "30"));
    return { ada: users[0], bob: users[1], enter, create, reload, settle };
}

for (const components of [false, true]) {
    for (const [name, value, stored] of [[CHECKBOX, "on", "true"], [SELECT, "100", "100"]]) {
        test(`a choice of ${name} is back in its control after a reload, components: ${components}`, async (t) => {
            const { ada, bob, enter, create, reload, settle } = await open(t, components);
            await enter(ada, name, value);
            await create(bob);
            await reload(ada);
            assert.deepEqual([ada.shown(name), ada.unsaved, ada.returned], [[value], true, []]);

            ada.focus(name);
            ada.press("Enter");
            await settle();
            assert.deepEqual([bob.stored(name), ada.unsaved], [[stored], false]);
        });
    }

    for (const name of ["payment.note", SELECT, LISTS[0]]) {
        test(`the undo of an equal value of ${name} leaves it after a reload, components: ${components}`, async (t) => {
            const { ada, bob, enter, create, reload, settle } = await open(t, components);
            await enter(ada, name, "100");
            await enter(bob, name, "100");
            await create(bob);
            await reload(ada);
            bob.container.undo();
            await settle();
            assert.deepEqual([ada.stored(name), bob.stored(name), ada.unsaved, ada.returned], [["100"], ["100"], false, []]);
        });
    }
}
