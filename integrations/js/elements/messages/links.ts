// Why a RowLink rejects an edit. A rejection has the name of its text as its key.

export const en = {
    linkForbidden: "You do not have permission for this.",
    linkInvalid: "The value is not valid.",
    linkNotSaved: "This change could not be saved.",
    linkTooLong: "This value is too long.",
    linkOutOfRange: "This value is out of range.",
    linkValueMissing: "A required value is missing.",
    linkInUse: "This value is already in use.",
    linkReferenced: "This change is not possible, perhaps because other data refers to the row.",
    linkChoice: "This choice is not available.",
    linkReadOnly: "This cannot be changed here.",
    linkNoAdding: "Rows cannot be added here.",
    linkNoUndo: "This row cannot be added again.",
    linkNoDeleting: "Rows cannot be deleted here.",
    linkNoMoving: "This row cannot be moved there.",
    linkChanged: "This has just been changed elsewhere.",
    linkRowMissing: "This row has been deleted or moved elsewhere.",
    linkRowExists: "This row has already been saved.",
    linkRecordMissing: "This record does not exist or has been deleted.",
    linkUnreadable: "This record cannot be read.",
    linkNoImages: "This text cannot have attached images.",
    linkMarkup: "This change would also change formatting that this editor does not show.",
    linkTemplateTag: (tag: string) => `This change would also change or move the template tag ${tag}`,
    linkTagEscaped: (tag: string) =>
        `The template tag ${tag} would no longer work at its new place. If you have cut it, Undo puts it back.`,
    linkTagUnpaired: (tag: string) =>
        `This change would leave ${tag} without the tag that begins its section. Keep that tag, or delete the whole section.`,
};

export const de: typeof en = {
    linkForbidden: "Dafür fehlt Ihnen die Berechtigung.",
    linkInvalid: "Der Wert ist ungültig.",
    linkNotSaved: "Diese Änderung konnte nicht gespeichert werden.",
    linkTooLong: "Dieser Wert ist zu lang.",
    linkOutOfRange: "Dieser Wert ist zu groß oder zu klein.",
    linkValueMissing: "Ein erforderlicher Wert fehlt.",
    linkInUse: "Dieser Wert wird bereits verwendet.",
    linkReferenced: "Diese Änderung ist nicht möglich. Vielleicht verweisen andere Daten auf die Zeile.",
    linkChoice: "Diese Auswahl ist nicht verfügbar.",
    linkReadOnly: "Das kann hier nicht geändert werden.",
    linkNoAdding: "Hier können keine Zeilen hinzugefügt werden.",
    linkNoUndo: "Diese Zeile kann nicht wieder hinzugefügt werden.",
    linkNoDeleting: "Hier können keine Zeilen gelöscht werden.",
    linkNoMoving: "Diese Zeile kann nicht dorthin verschoben werden.",
    linkChanged: "Das wurde gerade an anderer Stelle geändert.",
    linkRowMissing: "Diese Zeile wurde gelöscht oder verschoben.",
    linkRowExists: "Diese Zeile wurde bereits gespeichert.",
    linkRecordMissing: "Dieser Datensatz existiert nicht oder wurde gelöscht.",
    linkUnreadable: "Dieser Datensatz kann nicht gelesen werden.",
    linkNoImages: "Dieser Text kann keine angehängten Bilder enthalten.",
    linkMarkup: "Diese Änderung würde auch Formatierungen ändern, die dieser Editor nicht anzeigt.",
    linkTemplateTag: (tag) => `Diese Änderung würde auch dieses Tag der Vorlage ändern oder verschieben: ${tag}`,
    linkTagEscaped: (tag) =>
        `Das Tag ${tag} würde an seiner neuen Stelle nicht mehr wirken. Falls Sie es ausgeschnitten haben, holt „Rückgängig“ es zurück.`,
    linkTagUnpaired: (tag) =>
        `Nach dieser Änderung fehlte ${tag} das Tag, das seinen Abschnitt beginnt. Behalten Sie dieses Tag, oder löschen Sie den ganzen Abschnitt.`,
};
