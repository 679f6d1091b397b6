// The page of CodeMirrorAndQuillIT for an input and a textarea that are bound to a SharedString.
import { bindInput } from "thalweg/forms";
import { insertBefore, plain, receiveTyping, returnFromOffline, runAll, same } from "./page-tests.mjs";

function edit(name, { texts: [text], containers: [container] }) {
    text.insertText(0, "one two");
    const control = document.body.appendChild(document.createElement(name));
    bindInput(control, { text, container });
    control.focus();
    control.setSelectionRange(5, 5);
    return control;
}

const examples = (name) => ({
    async "many changes that arrive at once are shown"(group) {
        const control = edit(name, group);
        await receiveTyping(group, "two", 160);
        same([control.value, control.selectionStart], [`one ${"x".repeat(160)}two`, 165]);
    },
    async "changes at different places are shown, and the next key deletes what the user sees"(group) {
        const [control, [mine, theirs]] = [edit(name, group), group.texts];
        await group.settle();
        const release = mine.collaborative().holdRemote();
        for (let i = 0; i < 160; i++) {
            insertBefore(theirs, ["one", "two"][i % 2], "x");
            await new Promise((resolve) => setTimeout(resolve));
        }
        await group.settle();
        release();
        await Promise.resolve();
        document.execCommand("delete");
        const expected = `${"x".repeat(80)}one ${"x".repeat(80)}wo`;
        same([control.value, plain(mine)], [expected, expected]);
    },
    async "a return with an offline edit is shown"(group) {
        const control = edit(name, group);
        await returnFromOffline(group, "one", "two", 300);
        same([control.value, control.selectionStart], [`!one ${"x".repeat(300)}two`, 306]);
    },
});

globalThis.tests = { examples: (name) => runAll("string", 2, examples(name)) };
