// Documents as values that change, without a framework. The subpaths for React, Vue and Angular are built on them.

export {
    documentStore,
    textStore,
    type DocumentOptions,
    type Opening,
    type OpeningStore,
    type OpenText,
} from "./documents.js";
export { blobUrlStore, structureStore, type BlobUrl } from "./handles.js";
export { presenceStore, type OtherValue } from "./presence.js";
export { fullQuota, type FullQuota, type QuotaName } from "./quota.js";
export { statusStore, type Status } from "./status.js";
export { affectedBy, returnedWorkStore, type Affected } from "./returned.js";
export type { Store } from "./store.js";
export type { ReturnedValue } from "./typed.js";
export { unsavedDocumentsStore, type UnsavedDocument } from "./unsaved.js";
export { sendUnsent, unsentDocuments, type UnsentDocument, type UnsentOptions } from "./unsent.js";
export { treeStore, valueStore, type ValueSource } from "./values.js";
export { whenSaved } from "./work.js";
