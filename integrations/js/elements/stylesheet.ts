// The declaration of thalweg/elements.css. TypeScript 6 also checks imports that name nothing.

export type {};
