import { Component, Directive, effect, ElementRef, inject, input, viewChild } from "@angular/core";
import { injectDocument, injectForm, injectStatus, injectTree, injectValue, provideThalweg } from "thalweg/angular";
import { ThalwegField } from "thalweg/angular/forms";
import type { Container } from "thalweg/app";
import { client, id, newLine } from "./target/client";
import { configurations, schema, type Line } from "./target/schema";

@Directive({ selector: "[line]" })
export class LineRow {
    readonly line = input.required<Line>();
    readonly container = input.required<Container>();

    constructor() {
        injectForm(inject<ElementRef<HTMLElement>>(ElementRef), () => ({
            value: this.line(),
            container: this.container(),
        }));
    }
}

@Component({
    imports: [LineRow, ThalwegField],
    providers: [provideThalweg(client)],
    template: `
        @if (order(); as order) {
            <form #form>
                <label>Title <input name="title" required data-unbound [thalwegField]="{ container: container()!, value: order, name: 'title' }"></label>
                <label>Budget <input name="budget"></label>
                <label>Due <input name="due" type="date"></label>
                <label><input name="urgent" type="checkbox"> Urgent</label>
                <select name="priority" aria-label="Priority"></select>
                <label><input name="payment" type="radio" value="CARD"> Card</label>
                <label><input name="payment" type="radio" value="INVOICE"> Invoice</label>
                <textarea name="notes" aria-label="Notes"></textarea>
                <ul data-rows="lines">
                    @for (line of lines(); track line) {
                        <li [line]="line" [container]="container()!">
                            <input name="article" aria-label="Article">
                            <input name="count" type="number" aria-label="Count">
                            <button type="button" [disabled]="status()?.readOnly" (click)="order.lines.moveToIndex($index - 1, $index)">Up</button>
                            <button type="button" [disabled]="status()?.readOnly" (click)="order.lines.removeAt($index)">Remove</button>
                        </li>
                    }
                </ul>
                <button type="button" [disabled]="status()?.readOnly" (click)="order.lines.push(newLine())">Add</button>
            </form>
        }
        <p id="status">{{ status()?.unsaved ? "saving" : status()?.connectionState }}</p>`,
})
export default class OrderForm {
    readonly container = injectDocument(id, schema).document;
    readonly order = injectTree(() => this.container()?.initialObjects.order, configurations.order);
    readonly lines = injectValue(() => this.order()?.lines);
    readonly urgent = injectValue(this.order, (order) => order.urgent);
    readonly status = injectStatus(this.container);
    readonly form = viewChild<ElementRef<HTMLFormElement>>("form");
    readonly newLine = newLine;

    constructor() {
        const editable = (name: string) => name !== "priority" || !this.urgent();
        // The options are evaluated again whenever the status changes, which must not bind the form again.
        injectForm(
            this.form,
            () => this.status() && this.order() && { value: this.order()!, container: this.container()!, editable },
        );
        effect(() => Object.assign(window, { container: this.container(), order: this.order() }));
    }
}
