import { Tree, type Container } from "thalweg/app";
import { useForm, useValue } from "thalweg/react";
import type { Fields, Item } from "./schema";

interface Props { container: Container; fields: Fields }

export function OfferForm({ container, fields }: Props) {
  const items = useValue(fields.items);
  const total = useValue(fields, ({ items }) => items.reduce((sum, item) => sum + Number(item.price), 0));
  const canEdit = useValue(container, (container) => container.canEdit("fields"));
  return <form className="offer" ref={useForm({ container, value: fields })} autoComplete="off">
    <div><label>Title <input name="title" required /></label></div>
    <div><label>Valid until <input name="validUntil" type="date" /></label></div>
    <div><label>Status <select name="status" /></label></div>
    <ul className="rows">{items.map((item) => <ItemRow key={item.id} {...{ container, fields, item, canEdit }} />)}</ul>
    <button type="button" disabled={!canEdit} onClick={() => fields.items.insertAtEnd({ article: "", price: "0" })}>
      Add item
    </button>
    <strong>Total: {total.toFixed(2)}</strong>
  </form>;
}

function ItemRow({ container, fields, item, canEdit }: Props & { item: Item; canEdit: boolean }) {
  const remove = () => fields.items.removeAt(Tree.key(item) as number);
  return <li ref={useForm({ container, value: item })}>
    <input name="article" aria-label="Article" placeholder="Article" />
    <input name="price" aria-label="Price" inputMode="decimal" />
    <button type="button" disabled={!canEdit} onClick={remove}>Remove</button>
  </li>;
}
