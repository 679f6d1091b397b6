import { SharedString, ThalwegClient } from "thalweg/app";
import { backendOptions } from "thalweg/backend";
import "thalweg/editor";

const container = await new ThalwegClient(await backendOptions()).open("editor", { initialObjects: { text: SharedString } });
document.querySelector("thalweg-editor")!.container = container;
// The element starts in a microtask.
queueMicrotask(() => bound(() => container.synced()));
