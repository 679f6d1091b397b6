// usage: node --preserve-symlinks read-strings.test.mjs
import assert from "node:assert/strict";
import { test } from "node:test";
import * as thalweg from "thalweg/full";
import { useStatus, useStructure, useValue } from "thalweg/vue";
import { effectScope } from "vue";
import { showsStringsWithoutMergeTrees } from "../react/read-strings.mjs";

test("Vue shows strings without building their merge trees", async () => {
    const scope = effectScope();
    await showsStringsWithoutMergeTrees(thalweg, (container, handles) => scope.run(() => {
        assert.equal(useStatus(container).value.dirty, false);
        const texts = handles.map((handle) => useValue(useStructure(container, handle, thalweg.SharedString), (string) => string.getText()));
        return () => texts.map((text) => text.value);
    })).finally(() => scope.stop());
});
