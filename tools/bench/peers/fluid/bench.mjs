// Performs the workloads of ./dev bench structures with Fluid's structures.
//
//   node --expose-gc bench.mjs OPERATIONS HISTORY
//
// For each line, the name of a workload, it performs one round and prints the duration in ms and the final state as
// JSON. For the line "release", it prints the bytes of memory that the rounds so far have kept.
// It uses the mock runtime of Fluid's own tests: a sequencer and clients without a network.
// StructuresBenchmark uses the same random numbers, and the final states must be equal.

import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { createIdCompressor, createSessionId, deserializeIdCompressor } from "@fluidframework/id-compressor/internal";
import { DirectoryFactory, MapFactory } from "@fluidframework/map/internal";
import { SharedMatrix } from "@fluidframework/matrix/internal";
import { ConsensusQueueFactory, ConsensusResult } from "@fluidframework/ordered-collection/internal";
import { ConsensusRegisterCollectionFactory } from "@fluidframework/register-collection/internal";
import { SharedString } from "@fluidframework/sequence/internal";
import {
  MockContainerRuntimeFactory, MockFluidDataStoreRuntime, MockStorage,
} from "@fluidframework/test-runtime-utils/internal";
import {
  configuredSharedTree, ForestTypeOptimized, SchemaFactory, TreeAlpha, TreeViewConfiguration,
} from "@fluidframework/tree/internal";

const operations = Number(process.argv[2]);
const history = JSON.parse(readFileSync(process.argv[3], "utf8"));
const KEYS = 1000;
const NAMES = ["a", "b", "c", "d"];

function newRuntime(options) {
  const runtime = new MockFluidDataStoreRuntime(options);
  // With this summary format, a string does not rewrite and keep the operations of the collaboration window.
  runtime.options.newMergeTreeSnapshotFormat = true;
  // A string builds its tree from the first chunk at once, but inserts the segments of the others one by one.
  runtime.options.mergeTreeSnapshotChunkSize = Number.MAX_SAFE_INTEGER;
  return runtime;
}

function connect(factory, count = 2) {
  const service = new MockContainerRuntimeFactory();
  const channels = ["one", "two", "three", "four"].slice(0, count).map((clientId) => {
    const runtime = newRuntime({ clientId });
    service.createContainerRuntime(runtime);
    const channel = factory.create(runtime, "channel");
    channel.connect({ deltaConnection: runtime.createDeltaConnection(), objectStorage: new MockStorage() });
    return channel;
  });
  return { service, channels };
}

function chance(seed) {
  let x = seed;
  return (bound) => {
    x ^= x << 13;
    x ^= x >>> 17;
    x ^= x << 5;
    return (x >>> 1) % bound;
  };
}

// The length, and a hash of the characters and their property "style".
function digest(string) {
  let hash = 0;
  string.walkSegments(({ text, properties }) => {
    for (let i = 0; i < text.length; i++) hash = (hash * 31 + text.charCodeAt(i) + (properties?.style ?? 0)) | 0;
    return true;
  });
  return `${string.getLength()} ${hash}`;
}

// Returns the storage of a summary with 20,000 segments of 50 characters. Its blobs are encoded in advance.
async function largeSummary() {
  const string = SharedString.getFactory().create(newRuntime(), "channel");
  for (let i = 0; i < 20_000; i++) {
    const text = `${100_000 + i} lines of a long text, each with its style.\n`;
    string.insertText(string.getLength(), text, i % 2 === 0 ? undefined : { style: i % 10 });
  }
  const { summary } = string.getAttachSummary();
  const blobs = new Map(Object.entries(summary.tree.content.tree)
    .map(([name, { content }]) => [`content/${name}`, new TextEncoder().encode(content).buffer]));
  return { readBlob: async (path) => blobs.get(path), contains: async (path) => blobs.has(path),
    list: async () => Object.keys(summary.tree.content.tree) };
}
let stored;

// Returns the storage of a channel's summary. Its blobs are encoded in advance.
function storageOf(channel) {
  const blobs = new Map();
  const folders = new Map();
  const add = (path, { tree, content }) => {
    if (tree === undefined) return void blobs.set(path, new TextEncoder().encode(content).buffer);
    folders.set(path, Object.keys(tree).filter((name) => tree[name].tree === undefined));
    for (const name of Object.keys(tree)) add(path === "" ? name : `${path}/${name}`, tree[name]);
  };
  add("", channel.getAttachSummary().summary);
  return { readBlob: async (path) => blobs.get(path), contains: async (path) => blobs.has(path),
    list: async (path) => folders.get(path.replace(/\/$/, "")) ?? [], getSnapshotTree: () => undefined };
}

// Returns a workload whose clients load a summary: before the round if they edit, otherwise in it.
function loaded({ factory, summary, open, end }, count, edit) {
  async function load({ service, runtimes, channels }) {
    for (const runtime of runtimes) {
      const services = { deltaConnection: runtime.createDeltaConnection(), objectStorage: summary().storage };
      channels.push(open(await factory.load(runtime, "channel", services, factory.attributes)));
    }
    return { service, channels };
  }
  return {
    prepare() {
      const service = new MockContainerRuntimeFactory();
      const runtimes = ["one", "two", "three", "four"].slice(0, count).map((clientId) => {
        const { ids } = summary();
        const runtime = newRuntime({ clientId, idCompressor: ids && deserializeIdCompressor(ids, createSessionId()) });
        service.createContainerRuntime(runtime);
        return runtime;
      });
      return edit ? load({ service, runtimes, channels: [] }) : { service, runtimes, channels: [] };
    },
    run: edit ?? load,
    end,
  };
}

function once(make) {
  let made;
  return () => (made ??= make());
}

const COLUMNS = 10;
const CARDS = 10_000;
const schemas = new SchemaFactory("bench");
class Card extends schemas.object("Card", { title: schemas.string, rank: schemas.number }) {}
class Column extends schemas.array("Column", Card) {}
class Board extends schemas.array("Board", Column) {}
const board = new TreeViewConfiguration({ schema: Board });
const card = (number) => ({ title: `card ${number}`, rank: number });

// This forest loads faster than the default one, and takes less memory.
const treeFactory = configuredSharedTree({ forest: ForestTypeOptimized }).getFactory();
const tree = {
  factory: treeFactory,
  summary: once(() => {
    const idCompressor = createIdCompressor();
    const channel = treeFactory.create(newRuntime({ idCompressor, attachState: "Detached" }), "channel");
    channel.viewWith(board).initialize(Array.from({ length: COLUMNS },
      (_, i) => Array.from({ length: CARDS / COLUMNS }, (__, k) => card(k * COLUMNS + i))));
    idCompressor.finalizeCreationRange(idCompressor.takeNextCreationRange());
    return { storage: storageOf(channel), ids: idCompressor.serialize(false) };
  }),
  open(channel) {
    const view = channel.viewWith(board);
    if (view.root[3][7].title === undefined) throw new Error("the tree is incomplete");
    return view;
  },
  // The export creates no objects for the nodes, which would count as memory.
  end: (view) => String(TreeAlpha.exportConcise(view.root)
    .reduce((hash, column) => column.reduce((sum, { rank }) => (sum * 31 + rank) | 0, (hash * 31 + 1) | 0), 0)),
};

const editTree = (isMove) => ({ service, channels }) => {
  const below = chance(17);
  const writers = channels.length === 4 ? 4 : 1;
  for (let i = 0; i < operations; i++) {
    const moves = isMove(below);
    const { root } = channels[i % writers];
    const column = root[below(COLUMNS)];
    const what = column.length === 0 ? 0 : moves ? -1 : below(10);
    const at = below(Math.max(1, column.length));
    if (what < 0) {
      const target = root[below(COLUMNS)];
      target.moveToIndex(below(target.length + 1), at, column);
    } else if (what < 2) column.insertAt(at, new Card(card(CARDS + i)));
    else if (what < 4) column.removeAt(at);
    else column[at].rank = CARDS + i;
    if (writers === 1 || (i + 1) % 20 === 0) service.processAllMessages();
  }
  service.processAllMessages();
};

const SIDE = 1000;
const newMatrix = () => SharedMatrix.getFactory().create(newRuntime({ attachState: "Detached" }), "channel");

function fill(channel) {
  channel.insertRows(0, SIDE);
  channel.insertCols(0, SIDE);
  for (let row = 0; row < SIDE; row++) {
    for (let col = 0; col < SIDE; col++) channel.setCell(row, col, row * SIDE + col);
  }
  return channel;
}

const matrix = {
  factory: SharedMatrix.getFactory(),
  summary: once(() => ({ storage: storageOf(fill(newMatrix())) })),
  open(channel) {
    if (channel.getCell(3, 7) === undefined) throw new Error("the matrix is incomplete");
    return channel;
  },
  end(channel) {
    let hash = 0;
    for (let row = 0; row < channel.rowCount; row += Math.floor(channel.rowCount / 100)) {
      for (let col = 0; col < channel.colCount; col += channel.colCount / 100) {
        hash = (hash * 31 + (channel.getCell(row, col) ?? 0)) | 0;
      }
    }
    return `${channel.rowCount} ${hash}`;
  },
};
const detached = (edit) => ({ prepare: () => ({ channels: [newMatrix()] }), run: ({ channels }) => edit(channels[0]), end: matrix.end });

const editMatrix = (edit) => ({ service, channels: [channel] }) => {
  const below = chance(17);
  for (let i = 0; i < operations; i++) {
    edit(channel, below, i);
    service.processAllMessages();
  }
};

const workloads = {
  "tree-loading": loaded(tree, 1),
  "tree-editing": loaded(tree, 2, editTree(() => false)),
  "tree-moving": loaded(tree, 2, editTree(() => true)),
  "tree-writers": loaded(tree, 4, editTree((below) => below(2) === 0)),
  "matrix-filling": detached(fill),
  "matrix-sparse": detached((channel) => {
    channel.insertRows(0, SIDE * 10);
    channel.insertCols(0, SIDE * 10);
    for (let i = 0; i < SIDE; i++) channel.setCell(i * 10, i * 10, i);
  }),
  "matrix-loading": loaded(matrix, 1),
  "matrix-rows": loaded(matrix, 2, editMatrix((channel, below) => channel.insertRows(below(channel.rowCount + 1), 1))),
  "matrix-cells": loaded(matrix, 2, editMatrix((channel, below, i) => channel.setCell(below(SIDE), below(SIDE), -1 - i))),
  typing: {
    factory: SharedString.getFactory(),
    run({ service, channels: [string] }) {
      for (const [position, removed, text] of history) {
        if (removed > 0) string.removeText(position, position + removed);
        if (text !== "") string.insertText(position, text);
        service.processAllMessages();
      }
    },
    end: digest,
  },
  writers: {
    factory: SharedString.getFactory(),
    clients: 4,
    run({ service, channels }) {
      const below = chance(17);
      const cursors = [0, 0, 0, 0];
      for (let i = 0; i < operations; i++) {
        const string = channels[i % 4];
        const length = string.getLength();
        const what = below(100);
        const at = what < 5 ? below(length + 1) : Math.min(cursors[i % 4], length);
        if (what < 80 || at < 5) {
          string.insertText(at, String.fromCharCode(97 + (i % 26)));
          cursors[i % 4] = at + 1;
        } else if (what < 95) {
          string.removeText(at - 1, at);
          cursors[i % 4] = at - 1;
        } else {
          string.annotateRange(at - 5, at, { style: 1 + below(3) });
        }
        if (i % 20 === 19) service.processAllMessages();
      }
      service.processAllMessages();
    },
    end: digest,
  },
  loading: {
    async prepare() {
      stored ??= await largeSummary();
      return { runtime: newRuntime(), channels: [] };
    },
    async run({ runtime, channels }) {
      const factory = SharedString.getFactory();
      new MockContainerRuntimeFactory().createContainerRuntime(runtime);
      const services = { deltaConnection: runtime.createDeltaConnection(), objectStorage: stored };
      channels.push(await factory.load(runtime, "channel", services, factory.attributes));
      if (channels[0].getText().length !== channels[0].getLength()) throw new Error("the text is incomplete");
    },
    end: digest,
  },
  map: {
    factory: new MapFactory(),
    run({ service, channels: [map] }) {
      for (let i = 0; i < operations; i++) {
        map.set("gauge-" + (i % KEYS), i);
        service.processAllMessages();
      }
    },
    end: (map) => `${map.size} ${map.get("gauge-7")}`,
  },
  directory: {
    factory: new DirectoryFactory(),
    run({ service, channels }) {
      const below = chance(17);
      for (let i = 0; i < operations; i++) {
        const root = channels[below(2)];
        const name = NAMES[below(NAMES.length)];
        const key = "k" + below(KEYS);
        const directory = root.getSubDirectory(name);
        const what = below(100);
        if (directory === undefined) root.createSubDirectory(name);
        else if (what < 80) directory.set(key, i);
        else if (what < 99) directory.delete(key);
        else root.deleteSubDirectory(name);
        service.processAllMessages();
      }
    },
    end: (root) => NAMES.map((name) => root.getSubDirectory(name)?.size ?? 0).join(" "),
  },
  register: {
    factory: new ConsensusRegisterCollectionFactory(),
    async run({ service, channels: [registers] }) {
      for (let i = 0; i < operations; i++) {
        const written = registers.write("gauge-" + (i % KEYS), i);
        service.processAllMessages();
        await written;
      }
    },
    end: (registers) => `${registers.keys().length} ${registers.read("gauge-7")}`,
  },
  queue: {
    factory: new ConsensusQueueFactory(),
    async run({ service, channels: [queue] }) {
      for (let i = 0; i < operations; i += 3) {
        const added = queue.add(i);
        service.processAllMessages();
        await added;
        let done = false;
        const worked = queue.acquire(async () => ConsensusResult.Complete).then(() => (done = true));
        // The callback runs between the turns and completes the item.
        while (!done) {
          service.processAllMessages();
          await Promise.resolve();
        }
        await worked;
      }
    },
    end: (queue) => `${queue.jobTracking.size} ${queue.data.size()}`,
  },
};

function used() {
  for (let i = 0; i < 4; i++) globalThis.gc();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

const kept = [];

async function round(name) {
  const workload = workloads[name];
  const world = (await workload.prepare?.()) ?? connect(workload.factory, workload.clients);
  kept.push(world);
  const start = performance.now();
  await workload.run(world);
  const millis = performance.now() - start;
  const ends = new Set(world.channels.map(workload.end));
  if (ends.size > 1) throw new Error(`${name}: the clients differ: ${[...ends].join(" and ")}`);
  return { millis, end: [...ends][0] };
}

function release() {
  const before = used();
  kept.length = 0;
  return { bytes: before - used() };
}

for await (const name of createInterface({ input: process.stdin })) {
  console.log(JSON.stringify(name === "release" ? release() : await round(name)));
}
