import * as core from "@angular/core";
import { type OnInit } from "@angular/core";
import { FormControl, NgControl } from "@angular/forms";
import type { FieldOptions } from "../forms/index.js";
/**
 * Binds one field of a tree node or a map to a text input, or to a component with a `ControlValueAccessor`, such as those of Angular
 * Material: `<mat-select [thalwegField]="{ container, value: order, name: 'priority' }" #priority="thalwegField">`. It takes the
 * place of `ngModel` or `formControl`. Give the control no `name`. While there are no options, it is empty and disabled.
 */
export declare class ThalwegField extends NgControl implements OnInit {
    #private;
    readonly thalwegField: core.InputSignal<FieldOptions | null | undefined>;
    /** Has the value and the state for components that read them. Its error has the key `thalweg`. Do not change it. */
    readonly control: FormControl<unknown>;
    /** Why the value is not in the document. */
    readonly error: core.Signal<string | undefined>;
    /** If the error is a question, show a button for each of these. */
    readonly answers: core.Signal<readonly import("../forms/options.js").Answer[]>;
    /** The names of the other users who are in this field. */
    readonly editors: core.Signal<readonly string[]>;
    constructor();
    ngOnInit(): void;
    viewToModelUpdate(value: unknown): void;
    static ɵfac: core.ɵɵFactoryDeclaration<ThalwegField, never>;
    static ɵdir: core.ɵɵDirectiveDeclaration<ThalwegField, "[thalwegField]", ["thalwegField"], {
        "thalwegField": {
            "alias": "thalwegField";
            "required": true;
            "isSignal": true;
        };
    }, {}, never, never, true, never>;
}
