// A dialog with two steps, whose form is removed before the dialog has faded out. With `routed`, it has an address of its own.
// Otherwise the page behind it has a control for one of its fields.
import { Button, Dialog } from "@mui/material";
import { useRef, useState } from "react";
import { useLocation, useNavigate, useParams } from "react-router";
import { cancelOf } from "./target/cancel";
import { Field } from "./target/guide";

function Content({ form, close }) {
    const [row, setRow] = useState();
    const [isFirst, setFirst] = useState(true);
    return <thalweg-document name={`product-${useParams().id}`} onthalweg-saved={close}
        onthalweg-open={({ target: { container, value } }) => setRow({ container, value })}>
        <form method="dialog" ref={form}>
            {row && <>{isFirst && <Field row={row} name="name" label="New name" />}<Field row={row} name="price" label="New price" /></>}
            <Button onClick={() => setFirst(false)}>Next</Button><Button onClick={close}>Cancel</Button><Button data-thalweg-save="">Save</Button>
        </form>
    </thalweg-document>;
}

export function Steps({ routed }) {
    const { id } = useParams();
    const [isOpen, setOpen] = useState(false);
    const [form, navigate, { hash }] = [useRef(), useNavigate(), useLocation()];
    const [open, show, close] = routed ? [hash !== "", () => navigate("#offer"), cancelOf(form, navigate)] : [isOpen, () => setOpen(true), () => setOpen(false)];
    return <>
        {routed || <thalweg-document name={`product-${id}`}><form method="dialog"><input name="price" aria-label="Price" /></form></thalweg-document>}
        <Button onClick={show}>Change the offer</Button>
        <Dialog open={open} onClose={close}>{open && <Content form={form} close={close} />}</Dialog>
    </>;
}
