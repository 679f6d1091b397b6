import { Component } from "@angular/core";
import { bootstrapApplication } from "@angular/platform-browser";
import { provideRouter, RouterOutlet, withHashLocation } from "@angular/router";

@Component({ selector: "app-root", imports: [RouterOutlet], template: "<router-outlet />" })
class App {}

// Only the lazy routes import Thalweg, so that it does not count for the budget of the initial files.
const routes = [
    { path: "", loadComponent: () => import("./order") },
    { path: "elements", loadComponent: () => import("./elements") },
];
void bootstrapApplication(App, { providers: [provideRouter(routes, withHashLocation())] });
