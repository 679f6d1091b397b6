export { documentStore, textStore, type DocumentOptions, type Opening, type OpenText } from "./documents.js";
export { blobUrlStore, structureStore, type BlobUrl } from "./handles.js";
export { presenceStore, type OtherValue } from "./presence.js";
export { statusStore, type Status } from "./status.js";
export type { Store } from "./store.js";
export { treeStore, valueStore, type ValueSource } from "./values.js";
