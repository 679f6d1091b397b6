// Angular compiles the template in the browser, so that this project needs no second build tool. The page loads the editor late.
// Its dialog is outside the first tag, like those of component libraries.
import "@angular/compiler";
import { Component, CUSTOM_ELEMENTS_SCHEMA, signal } from "@angular/core";
import { bootstrapApplication } from "@angular/platform-browser";
import { ThalwegField } from "thalweg/angular/forms";
import { setBackend } from "thalweg/backend";
import "thalweg/document";
import "thalweg/elements.css";
import { API, withToken } from "./login";

class ProductPage {
    id = signal(new URLSearchParams(location.search).get("id"));
    opened = signal("");
    field = signal(undefined);
    dialog = signal(false);

    open({ target: { container, value } }) {
        this.opened.set(value.name);
        this.field.set({ container, value, name: "name" });
    }
}

Component({
    selector: "#app",
    imports: [ThalwegField],
    schemas: [CUSTOM_ELEMENTS_SCHEMA],
    template: `<h1>{{ opened() }}</h1>
        <thalweg-document [attr.name]="'product-' + id()" (thalweg-open)="open($event)" (thalweg-close)="opened.set('')">
          <form method="dialog">
            <label>Name <input name="name"></label>
            <thalweg-editor text="description" aria-label="Description" />
          </form>
        </thalweg-document>
        <button (click)="dialog.set(true)">Rename</button>
        @if (dialog()) {
          <thalweg-document id="dialog" [attr.name]="'product-' + id()">
            <form method="dialog" (thalweg-saved)="dialog.set(false)">
              <input aria-label="New title" [thalwegField]="field()">
              <button data-thalweg-save>Save</button> <button type="reset">Cancel</button>
            </form>
          </thalweg-document>
          <button data-thalweg-save>Misplaced</button>
        }`,
})(ProductPage);

globalThis.loadEditor = () => import("thalweg/editor").then(() => {});
setBackend(`${API}/thalweg`, await withToken());
await bootstrapApplication(ProductPage);
