// The texts that several elements show.

export const en = {
    loading: "Loading…",
    cancel: "Cancel",
    save: "Save",
    unknownUser: "Unknown user",
    databaseUser: "Database",
};

export const de: typeof en = {
    loading: "Wird geladen …",
    cancel: "Abbrechen",
    save: "Speichern",
    unknownUser: "Unbekannte Person",
    databaseUser: "Datenbank",
};
