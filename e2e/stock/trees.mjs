// A SharedTree in random runs (runs.mjs). TreeSubject.java has the same schema and edits.

import { CommitKind, SchemaFactory, SharedTree, Tree, TreeViewConfiguration } from "fluid-framework";

const types = new SchemaFactory("run");
class Note extends types.object("Note", {
  id: types.identifier, text: types.string, votes: types.array(types.string), link: types.optional(types.handle),
}) {}
class Items extends types.arrayRecursive("Items", [() => Group, Note, types.string, types.number, types.handle]) {}
class Group extends types.objectRecursive("Group", {
  items: Items, pinned: types.optional(Note), tags: types.map(Note),
}) {}
const configuration = new TreeViewConfiguration({ schema: Items });

const newNote = (text) => new Note({ text, votes: [] });
const newGroup = (text) => new Group({ items: new Items([newNote(text)]), tags: new Map() });
const isNode = (value) => typeof value === "object" && value.absolutePath === undefined;
const isArray = (node) => node instanceof Items || Array.isArray(node);

// Returns the keys and children of an object or a map, sorted by key.
const entries = (node) =>
  (node instanceof Note || node instanceof Group ? Object.entries(node) : [...node.entries()])
    .filter(([, child]) => child !== undefined)
    .toSorted(([a], [b]) => (a < b ? -1 : 1));

function* preorder(node) {
  yield node;
  for (const child of isArray(node) ? node : entries(node).map(([, each]) => each)) {
    if (isNode(child)) yield* preorder(child);
  }
}

function toJson(value) {
  if (typeof value !== "object") return value;
  if (!isNode(value)) return { type: "__fluid_handle__", url: value.absolutePath };
  if (isArray(value)) return Array.from(value, toJson);
  return Object.fromEntries(entries(value).map(([key, child]) => [key, toJson(child)]));
}

function open(channel) {
  const view = channel.viewWith(configuration);
  const [undo, redo] = [[], []];
  let initializing = false;
  view.events.on("commitApplied", ({ kind }, getRevertible) => {
    if (getRevertible === undefined || initializing) return;
    if (kind === CommitKind.Default) for (const each of redo.splice(0)) each.dispose();
    (kind === CommitKind.Undo ? redo : undo).push(getRevertible());
  });

  function edit({ kind, numbers, edits }) {
    const pick = (number, bound) => numbers[number] % bound;
    const nodes = [...preorder(view.root)];
    const choose = (type, number) => {
      const found = nodes.filter((node) => node instanceof type);
      return found[pick(number, found.length)];
    };
    const [list, note, group] = [choose(Items, 0), choose(Note, 0), choose(Group, 0)];
    const start = list.length === 0 ? 0 : pick(1, list.length);
    const end = Math.min(list.length, start + 1 + pick(2, 2));
    const text = `t${numbers[4]}`;
    const clears = (present) => present !== undefined && pick(1, 2) === 0;
    const item = () =>
      [() => text, () => numbers[4] / 8, () => channel.handle, newGroup, newGroup, newNote, newNote][pick(2, 7)](text);
    const inner = () => edits.forEach(edit);
    ({
      insert: () => list.insertAt(pick(1, list.length + 1), ...Array.from({ length: 1 + pick(3, 2) }, item)),
      remove: () => start < end && list.removeRange(start, end),
      move() {
        const target = choose(Items, 3);
        if (start < end && !list.slice(start, end).some((node) => isNode(node) && Tree.contains(node, target))) {
          target.moveRangeToIndex(pick(4, target.length + 1), start, end, list);
        }
      },
      text: () => note && (note.text = text),
      link: () => note && (note.link = clears(note.link) ? undefined : channel.handle),
      vote: () => note?.votes.insertAtEnd(text),
      pin: () => group && (group.pinned = clears(group.pinned) ? undefined : newNote(text)),
      tag() {
        const key = `k${pick(2, 2)}`;
        if (clears(group?.tags.get(key))) group.tags.delete(key);
        else group?.tags.set(key, newNote(text));
      },
      transaction: () => Tree.runTransaction(view, inner),
      constrained: () => Tree.runTransaction(view, inner, note ? [{ type: "nodeInDocument", node: note }] : []),
      aborted: () => Tree.runTransaction(view, () => {
        inner();
        return Tree.runTransaction.rollback;
      }),
      undo: () => undo.pop()?.revert(),
      redo: () => redo.pop()?.revert(),
    })[kind]();
  }

  return {
    initialize() {
      initializing = true;
      view.initialize(new Items([newNote("a"), newGroup("b"), "c", newGroup("d")]));
      initializing = false;
    },
    edit,
    state: () => toJson(view.root),
  };
}

export const tree = { kind: SharedTree, open };
