// The exports of the compiled program that integrations use and `thalweg/local` does not have. Not part of the API.
import type { SigningKey } from "./thalweg-local.js";

export const Testing: { insecureTestKey(name: string): SigningKey };
