// The page of NodeHistoryIT.
import { addElements, openOrder } from "./order-page.mjs";

await openOrder();
await addElements();
