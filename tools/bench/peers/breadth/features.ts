import { FORMS } from "./forms.js";
import { LOCAL_FIRST } from "./local-first.js";
import { REVIEWS } from "./reviews.js";
import { STRUCTURES } from "./structures.js";

export const FEATURES = [...STRUCTURES, ...REVIEWS, ...LOCAL_FIRST, ...FORMS];
