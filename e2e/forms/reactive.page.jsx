// Ada has a reactive form of Angular, whose initial values are outdated. Bob edits the same map without a form.
// The query has "reactive" for that setting, "waiting" to bind only when `opened` is set, and "ids" for controls whose values Angular hides.
import "@angular/compiler";
import { Component, ElementRef, inject, signal } from "@angular/core";
import { FormBuilder, ReactiveFormsModule } from "@angular/forms";
import { bootstrapApplication } from "@angular/platform-browser";
import { injectForm } from "thalweg/angular";
import { SharedMap, SharedString, ThalwegClient } from "thalweg/app";
import "thalweg/testing";

const query = new URLSearchParams(location.search);
const schema = { initialObjects: { root: SharedMap, notes: SharedString } };
const service = ThalwegClient.inMemory();
const { root: bob, notes } = (await service.client("Bob").open("account", schema)).initialObjects;
const edit = (values) => Object.entries(values).forEach(([name, value]) => bob.set(name, value));
notes.insertText(0, "call");
edit({ title: "Savings", limit: 10, active: false, kind: "private", currency: "EUR", notes: notes.handle });
await service.settled();
const container = await service.client("Ada").open("account", schema);
const value = container.initialObjects.root;

const [sent, events] = [[], []];
value.on("valueChanged", ({ key, local }) => local && sent.push(key));
addEventListener("change", ({ target, isTrusted }) => isTrusted || events.push(target.name));
const [opened, editable, more] = [signal(!query.has("waiting")), signal(true), signal(false)];
const group = new FormBuilder().group({ title: "Old", limit: 1, active: true, kind: "joint", currency: "CHF", notes: "old", branch: "old" });

class Account {
    group = group;
    more = more;
    ids = query.has("ids");

    constructor() {
        injectForm(inject(ElementRef), () => (opened() ? { container, value, editable } : undefined), { reactive: query.has("reactive") });
    }
}
Component({ selector: "main", imports: [ReactiveFormsModule], template: `
    <form [formGroup]="group">
        <input name="title" formControlName="title">
        <input name="limit" formControlName="limit" type="number">
        <input name="active" formControlName="active" type="checkbox">
        @if (ids) {
            <input name="kind" formControlName="kind" type="radio" [value]="'private'">
            <select name="currency" formControlName="currency"><option [ngValue]="'EUR'">EUR</option></select>
        } @else {
            @for (kind of ["private", "business", "joint"]; track kind) {
                <input name="kind" formControlName="kind" type="radio" [value]="kind" [attr.value]="kind">
            }
            <select name="currency" formControlName="currency">
                @for (code of ["CHF", "EUR", "USD"]; track code) { <option [value]="code">{{ code }}</option> }
            </select>
        }
        <textarea name="notes" formControlName="notes"></textarea>
        @if (more()) { <input name="branch" formControlName="branch"> }
    </form>` })(Account);
await (await bootstrapApplication(Account)).whenStable();
Object.assign(window, { service, bob, notes, edit, sent, events, opened, editable, more, group });
