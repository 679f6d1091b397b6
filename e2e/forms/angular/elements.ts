// The elements of ElementsScenario.
import { Component, CUSTOM_ELEMENTS_SCHEMA, signal } from "@angular/core";
import "thalweg/elements";
import type { HistoryProperties, ThreadsProperties } from "thalweg/elements";

@Component({
    selector: "app-elements",
    schemas: [CUSTOM_ELEMENTS_SCHEMA],
    template: `
        <thalweg-status [container]="ada.container" />
        <thalweg-people [container]="ada.container" max="2" />
        <thalweg-threads [comments]="ada.comments" [suggestions]="ada.suggestions" [editor]="ada.editor" [users]="ada.users" />
        <thalweg-history [client]="ada.client" [container]="ada.container" text="text" (thalweg-preview)="point.set($event.detail.sequenceNumber)" />
        <p id="point">{{ point() }}</p>`,
})
export default class Elements {
    readonly ada = Reflect.get(window, "ada") as HistoryProperties & ThreadsProperties;
    readonly point = signal<number | undefined>(undefined);
}
