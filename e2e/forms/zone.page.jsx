// An Angular application with Zone.js, for ZoneIT. Its handlers call Thalweg inside Angular's zone.
import "zone.js";
import "@angular/compiler";
import { ChangeDetectionStrategy, Component, CUSTOM_ELEMENTS_SCHEMA, provideZoneChangeDetection, signal } from "@angular/core";
import { bootstrapApplication } from "@angular/platform-browser";
import { injectDocument, injectForm, injectPresence, injectStatus, injectTree, injectValue, provideThalweg } from "thalweg/angular";
import { ThalwegField } from "thalweg/angular/forms";
import "thalweg/elements";
import { client, id } from "./client.ts";
import { configurations, schema } from "./target/schema.ts";

let checks = 0;

class Order {
    container = injectDocument(id, schema).document;
    order = injectTree(() => this.container()?.initialObjects.order, configurations.order);
    title = injectValue(this.order, (order) => order.title);
    status = injectStatus(this.container);
    point = injectPresence(this.container, "tool")[1];
    form = signal(undefined);
    /* Only a check of the component shows it. */
    plain = "";

    constructor() {
        injectForm(this.form, () => this.order() && { container: this.container(), value: this.order() });
    }

    ngDoCheck() {
        checks++;
    }

    ngAfterViewInit() {
        this.form.set({ nativeElement: document.querySelector("form") });
    }

    edit() {
        this.order().title += "!";
        this.point("saw");
    }

    reconnect() {
        this.container().disconnect();
        this.container().connect();
    }

    /** Uses no function of thalweg/angular, so its listeners stay in the zone. */
    openAnother() {
        void client.openExisting(id, schema).then((other) => {
            const show = () => (this.plain = other.connectionState);
            other.on("connectionStateChanged", show);
            show();
        });
    }
}

void bootstrapApplication(Component({
    selector: "main",
    changeDetection: ChangeDetectionStrategy.Eager,
    imports: [ThalwegField],
    providers: [provideThalweg(client)],
    schemas: [CUSTOM_ELEMENTS_SCHEMA],
    template: `
        <h1>{{ title() }}</h1>
        <form><input name="budget"></form>
        <input id="city" [thalwegField]="order() && { container: container(), value: order(), name: 'address.city' }">
        <button id="edit" (click)="edit()">Edit</button>
        <button id="reconnect" (click)="reconnect()">Reconnect</button>
        <button id="another" (click)="openAnother()">Open another</button>
        <thalweg-status [container]="container()" />
        <thalweg-people [container]="container()" />
        <p id="plain">{{ plain }}</p>
        <p id="status">{{ status()?.unsaved ? "saving" : status()?.connectionState }}</p>`,
})(Order), { providers: [provideZoneChangeDetection()] }).then((application) => application.isStable.subscribe((stable) => (window.stable = stable)));

/** Waits until no component has been checked for longer than the period of a document's fastest timer. */
window.idle = async () => {
    for (let before; before !== checks;) {
        before = checks;
        await new Promise((resolve) => setTimeout(resolve, 1200));
    }
};
