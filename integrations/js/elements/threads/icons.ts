export const BUBBLE =
    "M3.5 2.5h9A1.5 1.5 0 0 1 14 4v6a1.5 1.5 0 0 1-1.5 1.5H8L5 14v-2.5H3.5A1.5 1.5 0 0 1 2 10V4a1.5 1.5 0 0 1 1.5-1.5z";
export const ADD = `${BUBBLE}M8 5v4M6 7h4`;
export const CHECK = "M3 8.5l3.5 3.5L13 4.5";
export const PENCIL = "M2.5 13.5l.7-3.2L11 2.5 13.5 5l-7.8 7.8z";
export const BIN = "M2.5 4.5h11M6 4.5v-2h4v2M4 4.5l.5 9h7l.5-9";
export const UP = "M3.5 10.5L8 6l4.5 4.5";
export const DOWN = "M3.5 6L8 10.5 12.5 6";
export const CLOSE = "M4 4l8 8M12 4l-8 8";
export const FUNNEL = "M2 4h12M4.5 8h7M6.5 12h3";
