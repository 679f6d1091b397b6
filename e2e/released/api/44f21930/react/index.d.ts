export type { BoundField, FieldOptions } from "../forms/index.js";
export type { DocumentOptions, OtherValue, Status, ValueSource } from "../stores/index.js";
export { ClientSuspense, ThalwegProvider, useClient, useDocument, useRetry, useText } from "./documents.js";
export { useField, useForm, useInput } from "./forms.js";
export { useBlobUrl, useStructure } from "./handles.js";
export { usePresence } from "./presence.js";
export { useReturnedWork, useStatus } from "./status.js";
export { useTree, useValue } from "./values.js";
