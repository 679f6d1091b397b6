// The pieces of unsaved work that a document has in each state.
import assert from "node:assert/strict";
import { test } from "node:test";
import { piecesOf } from "./node_modules/thalweg/stores/pieces.js";

const OPEN = { hasStatus: true, storeWorks: true, closed: false, comments: [], values: [] };
const [FULL, NO_STATUS] = [{ storeWorks: false }, { hasStatus: false }];
const [SIGNED_OUT, WITHDRAWN] = [401, 403].map((error) => ({ closed: true, error }));

const TABLE = [
    ["no work", {}, ""],
    ["a full store without work", FULL, ""],
    ["edits", { dirty: true }, "edits sendable stored needsDocument"],
    ["edits with a full store, or none", { dirty: true, ...FULL }, "edits sendable needsDocument"],
    ["an upload", { uploading: true }, "upload sendable needsDocument"],
    ["a document that the application has closed", { closed: true, dirty: true, uploading: true, returned: true, typing: true }, ""],
    ["an expired login", { dirty: true, ...SIGNED_OUT }, "stranded sendable stored needsUser"],
    ["an expired login with a full store", { dirty: true, ...SIGNED_OUT, ...FULL }, "stranded needsUser"],
    ["the next login", { dirty: true, returned: true, superseded: true, ...SIGNED_OUT }, ""],
    ["the next login after a full store", { dirty: true, superseded: true, ...SIGNED_OUT, ...FULL }, "stranded needsUser"],
    ["withdrawn access", { dirty: true, returned: true, ...WITHDRAWN }, "stranded stored needsUser, returned stored needsUser"],
    ["returned work", { returned: true }, "returned stored needsDocument needsUser"],
    ["returned work without a status", { returned: true, ...NO_STATUS }, "returned stored needsUser"],
    ["returned work that only its document has", { returned: true, ...NO_STATUS, ...FULL }, "returned needsDocument needsUser"],
    ["a photo that was not added", { failedFiles: true }, "file needsUser"],
    ["work that no status could dismiss", { failedFiles: true, ...NO_STATUS }, ""],
    ["a comment", { comments: [true], closed: true }, "comment sendable stored needsUser"],
    ["a comment for which there was no space", { comments: [true, false] }, "comment sendable needsUser"],
    ["a comment and a value after withdrawn access", { comments: [true], values: [true], ...WITHDRAWN }, "comment sendable needsUser, values needsUser"],
    ["a comment after an expired login", { comments: [true], ...SIGNED_OUT }, "comment sendable stored needsUser"],
    ["a value that is being typed", { typing: true, values: [true] }, "values sendable stored needsDocument needsUser"],
    ["a value that has lost its control", { values: [false] }, "values needsDocument needsUser"],
    ["a logout", { cleared: true, dirty: true, failedFiles: true, comments: [false], values: [false], ...SIGNED_OUT }, ""],
];

for (const [name, facts, expected] of TABLE) {
    test(name, () => {
        const pieces = piecesOf({ ...OPEN, ...facts }).map(({ kind, ...flags }) => [kind, ...Object.keys(flags).filter((flag) => flags[flag])].join(" "));
        assert.equal(pieces.join(", "), expected);
    });
}
