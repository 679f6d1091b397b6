import type { Messages } from "./messages/index.js";
import * as reasons from "./reasons.js";

export const linkReason = (reason: string, texts: Messages): string | undefined => reasons.linkReason({ reason }, texts);
