export { ClientSuspense, ThalwegProvider, useClient, useDocument, useText, type DocumentOptions } from "./documents.js";
export { useBlobUrl, useStructure } from "./handles.js";
export { usePresence, type OtherValue } from "./presence.js";
export { useStatus, type Status } from "./status.js";
export { useTree, useValue, type ValueSource } from "./values.js";
