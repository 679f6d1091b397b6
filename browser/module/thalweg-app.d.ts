/**
 * The client with maps, strings and trees: `thalweg/full` without the other data structures, which are only types here.
 * A program imports one client, also in its generated schemas, because objects of one cannot be passed to another.
 */
export type * from "./thalweg-full.js";
export {
    Audience,
    clearStore,
    Codec,
    CollaborativeText,
    Container,
    Draft,
    duplicate,
    InMemoryService,
    InsecureTokenProvider,
    IntervalCollection,
    Latest,
    LatestMap,
    Presence,
    requestPersistentStorage,
    SchemaFactory,
    SharedMap,
    SharedObject,
    SharedString,
    SharedTree,
    TextUndo,
    ThalwegClient,
    Tree,
    TreeStatus,
    TreeView,
    TreeViewConfiguration,
    TypedMap,
    UndoRedoStackManager,
    Workspace,
} from "./thalweg-full.js";
