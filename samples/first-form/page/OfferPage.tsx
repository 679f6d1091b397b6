import { useDocument, useTree } from "thalweg/react";
import { OfferForm } from "./OfferForm";
import { configurations, schema } from "./schema";

export function OfferPage({ id }: { id: string }) {
  const container = useDocument(id, schema);
  const fields = useTree(container.initialObjects.fields, configurations.fields);
  return <>
    <thalweg-people container={container} />
    <main>
      <div className="panel">
        <OfferForm container={container} fields={fields} />
      </div>
    </main>
  </>;
}
