// Uses the rarer features of Fluid's SharedTree, for TreeFeaturesIT. After each step it prints the document's id and
// trees, and waits for a line with the sequence number of the test's edits.
// usage: node tree-features.mjs PORT
import assert from "node:assert/strict";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import {
  createDetachedContainer, loadExistingContainer, loadSummarizerContainerAndMakeSummary,
} from "@fluidframework/container-loader/internal";
import { createDOProviderContainerRuntimeFactory, createFluidContainer } from "@fluidframework/fluid-static/internal";
import { SharedMap } from "@fluidframework/map/internal";
import { SharedMatrix } from "@fluidframework/matrix/internal";
import { TinyliciousClient } from "@fluidframework/tinylicious-client";
import {
  configuredSharedTreeAlpha, ForestTypeOptimized, SchemaFactory, SharedTree, TreeCompressionStrategy,
  TreeViewConfiguration,
} from "fluid-framework/alpha";

// Fluid logs failed assertions with console.log.
const print = console.log;
console.log = console.error;

const client = new TinyliciousClient({ connection: { port: Number(process.argv[2]), domain: "http://127.0.0.1" } });
const answers = createInterface({ input: process.stdin })[Symbol.asyncIterator]();

const types = new SchemaFactory("features");
class Note extends types.object("Note", { id: types.identifier, text: types.string }) {}
class List extends types.arrayRecursive("List", [() => List, Note, types.string, types.handle]) {}
const configuration = new TreeViewConfiguration({ schema: List });

const incremental = configuredSharedTreeAlpha({
  forest: ForestTypeOptimized,
  treeEncodeType: TreeCompressionStrategy.CompressedIncremental,
  shouldEncodeIncrementally: (type) => type === Note.identifier || type === List.identifier,
});

function toJson(value) {
  if (value instanceof List) return Array.from(value, toJson);
  if (value instanceof Note) return { id: value.id, text: value.text };
  return typeof value === "string" ? value : { type: "__fluid_handle__", url: value.absolutePath };
}

async function until(reached, ...members) {
  for (const limit = Date.now() + 120_000; !members.every(reached); await sleep(5)) {
    assert.ok(Date.now() < limit && members.every(({ container }) => !container.closed), `waiting for ${reached}`);
  }
}

async function play(version, kind) {
  const fluidExport = createDOProviderContainerRuntimeFactory({
    schema: { initialObjects: { tree: kind, map: SharedMap, matrix: SharedMatrix } },
    minVersionForCollaboration: version,
    runtimeOptionOverrides: { summaryOptions: { summaryConfigOverrides: {
      state: "summaryOnRequest", initialSummarizerDelayMs: 0, maxAckWaitTime: 60_000, maxOpsSinceLastSummary: 7000,
    } } },
  });
  const codeDetails = { package: "no-dynamic-package", config: {} };
  const loader = {
    urlResolver: client.urlResolver,
    documentServiceFactory: client.documentServiceFactory,
    codeLoader: { load: async () => ({ module: { fluidExport }, details: codeDetails }) },
    configProvider: { getRawConfig: (name) => ({ "Fluid.Container.ForceWriteConnection": true })[name] },
  };
  async function member(container) {
    const fluid = await createFluidContainer({ container });
    return { container, fluid, view: fluid.initialObjects.tree.viewWith(configuration) };
  }

  const ada = await member(await createDetachedContainer({ ...loader, codeDetails }));
  ada.view.initialize(new List([new List([new Note({ text: "first" })])]));
  await ada.container.attach({ url: "", headers: { createNew: true } });
  const request = { url: ada.container.resolvedUrl.id };
  const open = async () => member(await loadExistingContainer({ ...loader, request }));
  const ben = await open();
  const position = ({ container }) => container.deltaManager.lastSequenceNumber;
  const saved = ({ container }) => !container.isDirty && container.clientId !== undefined;
  async function settle() {
    await until(saved, ada, ben);
    const last = Math.max(position(ada), position(ben));
    await until((each) => position(each) >= last, ada, ben);
  }

  // Edits before the connection would be resubmitted, and so be other operations.
  await settle();
  const later = await ada.fluid.create(kind);
  const laterView = later.viewWith(configuration);
  const trees = () => [toJson(ada.view.root), toJson(laterView.root)];
  async function step(name) {
    await settle();
    assert.deepEqual(toJson(ben.view.root), trees()[0]);
    print(JSON.stringify({ name, id: request.url, later: later.handle.absolutePath, trees: trees() }));
    const edited = Number((await answers.next()).value);
    const reader = await open();
    await until((each) => position(each) >= edited, ada, ben, reader);
    const other = (await reader.view.root[1].get()).viewWith(configuration);
    assert.deepEqual([toJson(reader.view.root), toJson(other.root)], trees());
    assert.equal(other.root.at(-1), name);
    reader.container.dispose();
  }
  async function summarize() {
    await settle();
    const { success, error } = await loadSummarizerContainerAndMakeSummary({ ...loader, request });
    if (!success) throw error;
  }

  // The tree is attached with ids that are not final, and with a removed node that comes back afterwards.
  laterView.initialize(new List([new Note({ text: "removed" }), new Note({ text: "kept" })]));
  let removal;
  laterView.events.on("commitApplied", (_, getRevertible) => (removal ??= getRevertible()));
  laterView.root.removeAt(0);
  laterView.root.insertAtEnd(new Note({ text: "early" }));
  ada.view.root.insertAtEnd(later.handle);
  laterView.root.moveToStart(1);
  await settle();
  removal.revert();
  await step("attached later");
  await summarize();
  await step("summarized");

  if (kind === incremental) {
    // Fluid 2.111 omits this constraint from its operations, so its own clients diverge if it is violated.
    ben.view.runTransaction(() => ben.view.root.insertAtEnd("applied"), { preconditions: [{ type: "noChange" }] });
    await step("constrained");
  } else {
    let deepest = ada.view.root[0];
    for (let i = 0; i < 40; i++) {
      deepest.insertAtStart(new List([]));
      deepest = deepest[0];
    }
    await step("deep");
  }
  await summarize();
  await step("collected");
  for (const { container } of [ada, ben]) container.dispose();
}

await play("2.0.0", SharedTree);
await play("2.80.0", incremental);
process.exit(0);
