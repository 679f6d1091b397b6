// Compiled by ModuleDocumentsIT with strict checks, and never run.
import {
    SchemaFactory,
    type SharedTree,
    Tree,
    TreeStatus,
    TreeViewConfiguration,
    type Handle,
    type NodeFromSchema,
    type Container,
    type TreeView,
} from "../../web/target/module/thalweg-full.js";

type Same<A, B> = (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false;
declare function is<A>(): <B>(value: B, ...proof: Same<A, B> extends true ? [] : [never]) => void;
declare const plan: Container<{ initialObjects: { tree: typeof SharedTree } }>;

const sf = new SchemaFactory("plan");
class Note extends sf.object("Note", {
    id: sf.identifier,
    text: sf.string,
    due: sf.optional([sf.number, sf.null]),
    file: sf.optional(sf.handle, { key: "f" }),
    tags: sf.array(sf.string),
}) {
    shout(): string {
        return this.text.toUpperCase();
    }
}
class Items extends sf.arrayRecursive("Items", [() => Group, Note]) {}
class Group extends sf.object("Group", { name: sf.string, items: Items }) {}
class Chain extends sf.objectRecursive("Chain", { value: sf.number, next: sf.optionalRecursive([() => Chain]) }) {}
class Nested extends sf.arrayRecursive("Nested", [() => Nested, sf.number]) {}
class Folder extends sf.mapRecursive("Folder", [() => Folder, sf.string]) {}
class Plan extends sf.object("Plan", { items: Items, votes: sf.map(sf.number) }) {}

const view: TreeView<typeof Plan> = plan.initialObjects.tree.viewWith(new TreeViewConfiguration({ schema: Plan }));
view.initialize({ items: [{ text: "a", tags: [] }, new Group({ name: "g", items: [] })], votes: { a: 1 } });
view.root = new Plan({ items: new Items(), votes: new Map([["a", 1]]) });
const { items, votes } = view.root;
is<Plan>()(view.root);
is<number | undefined>()(votes.get("a"));
for (const item of items) {
    if (Tree.is(item, Note)) {
        is<string>()(item.shout());
        is<number | null | undefined>()(item.due);
        is<Handle | undefined>()(item.file);
        is<string[]>()(item.tags.map((tag) => tag));
        item.due = undefined;
        // @ts-expect-error An identifier cannot be changed.
        item.id = "x";
        // @ts-expect-error The field is a string.
        item.text = 1;
    } else {
        is<Group>()(item);
        item.items.moveToEnd(0, items);
    }
}
// @ts-expect-error The text is missing.
items.insertAtEnd({ tags: [] });
// @ts-expect-error The array does not allow this type.
items.insertAt(0, new Chain({ value: 1 }));
// @ts-expect-error Elements cannot be assigned.
items[0] = new Group({ name: "g", items: [] });
is<Chain | undefined>()(new Chain({ value: 1, next: { value: 2, next: new Chain({ value: 3 }) } }).next?.next);
is<Nested | number>()(new Nested([1, [2, [3]]])[0]);
is<Folder | string | undefined>()(new Folder({ a: { b: "c" } }).get("a"));
is<number>()(Tree.runTransaction(items, (all) => all.length, [{ type: "nodeInDocument", node: items }]));
is<number>()(Tree.runTransaction(view, (root) => root.votes.size));
is<boolean>()(Tree.status(items) === TreeStatus.InDocument);
Tree.on(items, "nodeChanged", (event) => event.changedProperties?.has("text"));
// @ts-expect-error There is no such event.
Tree.on(items, "changed", () => {});
const optional = sf.optional([Note, sf.string]);
is<NodeFromSchema<typeof optional>>()(
    plan.initialObjects.tree.viewWith(new TreeViewConfiguration({ schema: optional })).root,
);
is<Note | string>()(plan.initialObjects.tree.viewWith(new TreeViewConfiguration({ schema: [Note, sf.string] })).root);
plan.initialObjects.tree.view().root.anything.push({ at: "all" });
