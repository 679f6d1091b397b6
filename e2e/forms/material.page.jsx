// Fields of FormsIT in the components of Angular Material.
import "@angular/compiler";
import { Component, provideZonelessChangeDetection } from "@angular/core";
import { MatAutocompleteModule } from "@angular/material/autocomplete";
import { MatCheckboxModule } from "@angular/material/checkbox";
import { MatInputModule } from "@angular/material/input";
import { MatSelectModule } from "@angular/material/select";
import { bootstrapApplication } from "@angular/platform-browser";
import { injectStatus } from "thalweg/angular";
import { ThalwegField } from "thalweg/angular/forms";
import { client, id } from "./client.ts";
import { configurations, schema } from "./target/schema.ts";

const container = await client.openExisting(id, schema);

class Order {
    container = container;
    order = container.initialObjects.order.viewWith(configurations.order).root;
    status = injectStatus(container);
}

await bootstrapApplication(Component({
    selector: "main",
    imports: [MatAutocompleteModule, MatCheckboxModule, MatInputModule, MatSelectModule, ThalwegField],
    template: `
        <mat-form-field>
            <mat-label>Budget</mat-label>
            <input matInput [thalwegField]="{ container, value: order, name: 'budget' }" #budget="thalwegField">
            <mat-error>{{ budget.error() }}</mat-error>
        </mat-form-field>
        <p id="editors">{{ budget.editors().join() }}</p>
        <mat-checkbox [thalwegField]="{ container, value: order, name: 'urgent' }">Urgent</mat-checkbox>
        <mat-form-field>
            <mat-label>Accepted</mat-label>
            <mat-select multiple [thalwegField]="{ container, value: order, name: 'accepted' }">
                <mat-option value="CARD">Card</mat-option>
                <mat-option value="INVOICE">Invoice</mat-option>
            </mat-select>
        </mat-form-field>
        <mat-form-field>
            <mat-label>City</mat-label>
            <input matInput [matAutocomplete]="cities" [thalwegField]="{ container, value: order, name: 'address.city' }">
            <mat-autocomplete #cities><mat-option value="Bern">Bern</mat-option></mat-autocomplete>
        </mat-form-field>
        <mat-form-field>
            <mat-label>Count</mat-label>
            <input matInput [thalwegField]="{ container, value: order.lines[0], name: 'count' }" #count="thalwegField">
            <button matSuffix id="clear" (click)="count.viewToModelUpdate(null); count.valueAccessor.writeValue('')">Clear</button>
            <mat-error>{{ count.error() }}</mat-error>
        </mat-form-field>
        <mat-form-field>
            <mat-label>Title</mat-label>
            <input matInput [matAutocomplete]="titles" [thalwegField]="{ container, value: order, name: 'title' }">
            <mat-autocomplete #titles requireSelection><mat-option value="Nails">Nails</mat-option></mat-autocomplete>
        </mat-form-field>
        <p id="returned">{{ status().returnedValues?.[0]?.text }}</p>
        <p id="status">{{ status().unsaved ? "saving" : status().connectionState }}</p>`,
})(Order), { providers: [provideZonelessChangeDetection()] });
