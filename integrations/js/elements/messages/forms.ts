// The errors of bound forms. The English ones must equal those in the folder forms, because they identify them.

export const en = {
    formRequired: "Enter a value.",
    formInvalid: "Enter a valid value.",
    formInteger: "Enter a whole number.",
    formUngrouped: (example: string) => `Enter a whole number without a separator, such as ${example}.`,
    formNumber: (example: string) => `Enter a number such as ${example}.`,
    formAmbiguous: (typed: string, one: string, other: string) => `${typed} can mean ${one} or ${other}. Enter one of these.`,
    formDate: (example: string) => `Enter a value such as ${example}.`,
    formBlocked: "This cannot be edited at present.",
    formFailed: "This could not be saved.",
    formUnfinished: "This value is not saved yet. Please check it.",
    formIncomplete: "Fill in the related fields to save this value.",
    formReturned: "This was not saved:",
    formDismiss: "Dismiss",
};

export const de: typeof en = {
    formRequired: "Geben Sie einen Wert ein.",
    formInvalid: "Geben Sie einen gültigen Wert ein.",
    formInteger: "Geben Sie eine ganze Zahl ein.",
    formUngrouped: (example) => `Geben Sie eine ganze Zahl ohne Trennzeichen ein, etwa ${example}.`,
    formNumber: (example) => `Geben Sie eine Zahl wie ${example} ein.`,
    formAmbiguous: (typed, one, other) => `${typed} kann ${one} oder ${other} bedeuten. Geben Sie einen dieser Werte ein.`,
    formDate: (example) => `Geben Sie einen Wert wie ${example} ein.`,
    formBlocked: "Das kann zurzeit nicht bearbeitet werden.",
    formFailed: "Das konnte nicht gespeichert werden.",
    formUnfinished: "Dieser Wert ist noch nicht gespeichert. Bitte prüfen Sie ihn.",
    formIncomplete: "Füllen Sie die zugehörigen Felder aus, um diesen Wert zu speichern.",
    formReturned: "Das wurde nicht gespeichert:",
    formDismiss: "Schließen",
};
