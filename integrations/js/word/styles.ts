/** The look of an imported text. Only the spacing has specificity, because a page's reset of it would push the labels out of sight. */
export const STYLES = `
:where(.thalweg-word table) { border-collapse: collapse; width: 100% }
:where(.thalweg-word :is(td, th)) { border: 1px solid #8886; padding: 0 .5em; text-align: start; vertical-align: top; position: relative }
:where(.thalweg-word .selectedCell) { background: #3b82f622 }
:where(.thalweg-word img) { max-width: 100%; object-fit: contain }
.thalweg-block[data-label]:where(:not([data-tight])) { padding-inline-start: 3rem; text-indent: -3rem }
:where(.thalweg-block *) { text-indent: 0 }
:where(.thalweg-block[data-label])::before { content: attr(data-label); white-space: pre;
    font-family: var(--thalweg-label-family); font-size: var(--thalweg-label-size); font-weight: var(--thalweg-label-weight) }
:where(.thalweg-block[data-label]:not([data-tight]))::before {
    display: inline-block; box-sizing: border-box; min-width: 3rem; padding-inline-end: .5em; text-indent: 0 }
:where(.thalweg-block[data-change=insertion])::before { color: var(--thalweg-insertion, #1a9850); text-decoration: underline }
:where(.thalweg-block[data-change=deletion])::before { color: var(--thalweg-deletion, #e03131); text-decoration: line-through }
:where(.thalweg-word [data-thalweg-note]) { font-size: .875em }
.thalweg-block[data-thalweg-note]:where(:not([data-label])) { padding-inline-start: 3rem }
.thalweg-word > :where(:not([data-thalweg-note])) + [data-thalweg-note] { border-top: 1px solid #8886; margin-top: 2em; padding-top: 1em }
:where(.thalweg-note) { line-height: 0; cursor: pointer }
:where(sup .thalweg-note) { font-size: inherit; vertical-align: baseline }
:where(.thalweg-labelled[data-dangling]) { color: var(--thalweg-deletion, #e03131) }
@media screen {
    :where(.thalweg-reference, .thalweg-note) { background-image: linear-gradient(#8882, #8882); border-radius: 2px }
    :where(.thalweg-labelled.ProseMirror-selectednode) { outline: 2px solid Highlight }
}`;

export const CONTROL_STYLES = `
:where(.thalweg-clause-controls) { position: relative; display: inline-flex; flex-wrap: wrap; gap: 4px }
:where(.thalweg-clause-controls > [aria-pressed=true]) { font-weight: bold }
:where(.thalweg-clause-controls > [aria-disabled=true]) { opacity: .5 }
:where(.thalweg-clause-picker) { position: absolute; inset: 100% auto auto 0; z-index: 10; box-sizing: border-box; width: min(28em, 90vw); padding: 6px;
    border: 1px solid #888; border-radius: 6px; background: Canvas; color: CanvasText; box-shadow: 0 4px 16px #0003 }
:where(.thalweg-clause-picker input) { box-sizing: border-box; width: 100%; margin-bottom: 4px; font: inherit }
:where(.thalweg-clause-picker [role=listbox]) { position: relative; max-height: 18em; overflow-y: auto }
:where(.thalweg-clause-picker [role=option]) { padding: 2px 4px; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; cursor: pointer }
:where(.thalweg-clause-picker [aria-selected=true]) { background: SelectedItem; color: SelectedItemText }`;
