// The texts of thalweg-threads and of the picker for mentions.

export const en = {
    comments: "Comments",
};

export const de: typeof en = {
    comments: "Kommentare",
};
