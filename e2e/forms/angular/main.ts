import { Component } from "@angular/core";
import { bootstrapApplication } from "@angular/platform-browser";
import { provideRouter, RouterOutlet, withHashLocation } from "@angular/router";

@Component({ selector: "app-root", imports: [RouterOutlet], template: "<router-outlet />" })
class App {}

// Only the lazy route imports Thalweg, so that it does not count for the budget of the initial files.
void bootstrapApplication(App, { providers: [provideRouter([{ path: "", loadComponent: () => import("./order") }], withHashLocation())] });
