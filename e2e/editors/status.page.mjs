// The page of StatusAndHistoryIT.
import { addElements, openOrder } from "./order-page.mjs";

await openOrder();
await addElements();
