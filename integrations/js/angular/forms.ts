// A directive for the controls of Angular's forms. It is a subpath of its own, because it needs `@angular/forms`.

import * as core from "@angular/core";
import { computed, effect, ElementRef, inject, input, signal, untracked, type OnInit } from "@angular/core";
import {
    DefaultValueAccessor,
    FormControl,
    NG_VALUE_ACCESSOR,
    NgControl,
    type ControlValueAccessor,
} from "@angular/forms";
import { fieldFor, type FieldState, type SingleField } from "../forms/field/single.js";
import type { FieldOptions } from "../forms/index.js";
import { isTyping } from "../forms/model/values.js";
import { invalidArgument } from "../internal/errors.js";
import { same } from "../stores/store.js";
import { injectOutside, injectStore } from "./store.js";

/* Angular gives a text input its accessor only together with its own directives. */
function accessorOf(element: HTMLInputElement | HTMLTextAreaElement): ControlValueAccessor {
    return {
        writeValue: (text: string) => element.value === text || (element.value = text),
        registerOnChange: (changed: (text: string) => void) =>
            element.addEventListener("input", () => changed(element.value)),
        registerOnTouched: (touched: () => void) => element.addEventListener("blur", () => touched()),
        setDisabledState: (disabled) => (element.disabled = disabled),
    };
}

/**
 * Binds one field of a tree node or a map to a text input, or to a component with a `ControlValueAccessor`, such as those of Angular
 * Material: `<mat-select [thalwegField]="{ container, value: order, name: 'priority' }" #priority="thalwegField">`.
 * It takes the place of `ngModel` or `formControl`. Give the control no `name`. While there are no options, it is empty and disabled.
 */
export class ThalwegField extends NgControl implements OnInit {
    readonly thalwegField = input.required<FieldOptions | null | undefined>();
    /** Has the value and the state for components that read them. Its error has the key `thalweg`. Do not change it. */
    readonly control = new FormControl<unknown>(null);
    readonly #element = inject<ElementRef<HTMLElement>>(ElementRef).nativeElement;
    readonly #provided = inject(NG_VALUE_ACCESSOR, { self: true, optional: true }) ?? [];
    #previous: SingleField | undefined;
    readonly #field = computed(() => (this.#previous = fieldFor(this.thalwegField(), this.#previous)));
    readonly #state = injectStore(this.#field, (field) => field.store);
    /* What the control has, wrapped so that a new input has the effect run even if the field has not changed. */
    readonly #shown = signal<{ readonly value: unknown } | undefined>(undefined);
    #isText = false;

    /** Why the value is not in the document. */
    readonly error = computed(() => this.#state()?.error);
    /** If the error is a question, show a button for each of these. */
    readonly answers = computed(() => this.#state()?.answers ?? []);
    /** The names of the other users who are in this field. */
    readonly editors = computed(() => this.#state()?.editors ?? []);

    constructor() {
        super();
        const outside = injectOutside();
        effect(() => {
            // The option `editable` may read signals.
            this.thalwegField();
            outside(() => this.#field()?.controlRef(this.#element));
            this.#field()?.refresh();
        });
        effect(() => {
            const state = this.#state();
            const shown = this.#shown();
            untracked(() => this.#show(state, shown));
        });
    }

    ngOnInit(): void {
        const element = this.#element;
        // Some components, such as the select of Angular Material, set their accessor themselves.
        const own = this.valueAccessor ?? this.#provided.find((each) => !(each instanceof DefaultValueAccessor));
        const accessor = (this.valueAccessor =
            own ?? this.#provided[0] ?? (isTyping(element) ? accessorOf(element) : null));
        if (!accessor) {
            throw invalidArgument(
                `thalwegField needs a text input or a ControlValueAccessor, was ${element.localName}`,
            );
        }
        this.#isText = !own;
        accessor.registerOnChange((value: unknown) => this.viewToModelUpdate(value));
        accessor.registerOnTouched(() => this.control.markAsTouched());
        element.addEventListener("focusin", () => this.#field()?.onFocus());
    }

    viewToModelUpdate(value: unknown): void {
        // A component that got the stored value again would report its own again, without end.
        if (!this.#field()?.ignores(value)) {
            this.#shown.set({ value });
            this.#field()?.setValue(value);
        }
    }

    #show(state: FieldState | undefined, shown: { readonly value: unknown } | undefined): void {
        const { control, valueAccessor } = this;
        const value = this.#isText ? (state?.text ?? "") : (state?.value ?? null);
        const disabled = state?.disabled ?? true;
        if (!shown || !same(shown.value, value)) {
            this.#shown.set({ value });
            valueAccessor?.writeValue(value);
        }
        if (!shown || disabled !== control.disabled) {
            control[disabled ? "disable" : "enable"]();
            valueAccessor?.setDisabledState?.(disabled);
        }
        control.setValidators(() => (state?.error ? { thalweg: state.error } : null));
        control.setValue(value);
        if (state?.error) {
            // Components show errors only for controls that the user has left.
            control.markAsTouched();
        }
    }

    // The package is built without Angular's compiler. This is the stable format that it emits for libraries.
    static ɵfac = core.ɵɵngDeclareFactory({
        minVersion: "12.0.0",
        version: "19.0.0",
        ngImport: core,
        type: ThalwegField,
        deps: [],
        target: core.ɵɵFactoryTarget.Directive,
    } as never) as core.ɵɵFactoryDeclaration<ThalwegField, never>;

    static ɵdir: core.ɵɵDirectiveDeclaration<
        ThalwegField,
        "[thalwegField]",
        ["thalwegField"],
        { "thalwegField": { "alias": "thalwegField"; "required": true; "isSignal": true } },
        {},
        never,
        never,
        true,
        never
    > = core.ɵɵngDeclareDirective({
        minVersion: "17.1.0",
        version: "19.0.0",
        ngImport: core,
        type: ThalwegField,
        isStandalone: true,
        selector: "[thalwegField]",
        exportAs: ["thalwegField"],
        inputs: {
            thalwegField: {
                classPropertyName: "thalwegField",
                publicName: "thalwegField",
                isSignal: true,
                isRequired: true,
                transformFunction: null,
            },
        },
        providers: [{ provide: NgControl, useExisting: core.forwardRef(() => ThalwegField) }],
    } as never);
}
