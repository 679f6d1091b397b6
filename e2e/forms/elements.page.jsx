// The elements of ElementsScenario in React.
import { StrictMode, useState } from "react";
import { createRoot } from "react-dom/client";
import "thalweg/elements";

function Elements({ client, container, comments, suggestions, editor, users }) {
    const [point, setPoint] = useState();
    return <>
        <thalweg-status container={container} />
        <thalweg-people container={container} max={2} />
        <thalweg-threads comments={[comments]} suggestions={suggestions} editor={editor} users={(query) => users(query)} />
        <thalweg-history client={client} container={container} text="text" onthalweg-preview={({ detail }) => setPoint(detail.sequenceNumber)} />
        <p id="point">{point}</p>
    </>;
}

createRoot(document.querySelector("main")).render(<StrictMode><Elements {...window.ada} /></StrictMode>);
