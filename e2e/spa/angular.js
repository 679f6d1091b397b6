// Angular compiles the template in the browser, so that this project needs no second build tool. The page loads the editor late.
import "@angular/compiler";
import { Component, CUSTOM_ELEMENTS_SCHEMA, signal } from "@angular/core";
import { bootstrapApplication } from "@angular/platform-browser";
import { setBackend } from "thalweg/backend";
import "thalweg/document";
import "thalweg/elements.css";
import { API, withToken } from "./login";

class ProductPage {
    id = signal(new URLSearchParams(location.search).get("id"));
    opened = signal("");
}

Component({
    selector: "#app",
    schemas: [CUSTOM_ELEMENTS_SCHEMA],
    template: `<h1>{{ opened() }}</h1>
        <thalweg-document [attr.name]="'product-' + id()" (thalweg-open)="opened.set($event.target.value.name)" (thalweg-close)="opened.set('')">
          <form method="dialog">
            <label>Name <input name="name"></label>
            <thalweg-editor text="description" aria-label="Description" />
          </form>
        </thalweg-document>`,
})(ProductPage);

globalThis.loadEditor = () => import("thalweg/editor").then(() => {});
setBackend(`${API}/thalweg`, await withToken());
await bootstrapApplication(ProductPage);
