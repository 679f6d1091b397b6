import Image from "@tiptap/extension-image";
import { EditorContent, useEditor } from "@tiptap/react";
import StarterKit from "@tiptap/starter-kit";
import { useEffect, useRef, useState, type ReactNode } from "react";
import { useComments } from "thalweg/comments/react";
import { CommentHighlights } from "thalweg/comments/tiptap";
import { SharedString, Tree, type Handle } from "thalweg/app";
import { colorOf } from "thalweg/elements";
import { cleanImage } from "thalweg/images";
import { AttachedImages } from "thalweg/images/tiptap";
import { useBlobUrl, useStructure, useValue } from "thalweg/react";
import { useSuggestions } from "thalweg/suggestions/react";
import { SuggestionHighlights } from "thalweg/suggestions/tiptap";
import { Collaboration } from "thalweg/tiptap";
import { api } from "./api";
import { Dialog, Form, Title } from "./parts";
import type { BoardDocument } from "./document";
import type { Card, Column } from "./schema";

const MAX_IMAGE_BYTES = 5_000_000;
/* Readers of a board must not learn where a photo was taken. */
const prepare = (file: Blob) => cleanImage(file, { maxSide: 2560 });

interface Props { doc: BoardDocument; name: string; readOnly: boolean }

export function CardDialog({ doc, card, name, readOnly, onClose }: Props & { card: Card; onClose: () => void }) {
    const description = useStructure(doc, card.description, SharedString);
    const images = useValue(card.images);
    async function attach({ image }: Record<string, unknown>) {
        const chosen = image as File;
        const file = await prepare(chosen)
            .catch(() => Promise.reject(new Error(`${chosen.name} is not an image that this browser can show.`)));
        if (file.size > MAX_IMAGE_BYTES) throw new Error(`${chosen.name} is larger than ${MAX_IMAGE_BYTES / 1e6} MB.`);
        card.images.insertAtEnd(await doc.uploadBlob(new Uint8Array(await file.arrayBuffer())));
    }
    function remove() {
        onClose();
        (Tree.parent(card) as Column["cards"]).removeAt(Tree.key(card) as number);
    }
    return <Dialog label="Card" wide onClose={onClose}>
        <Title node={card} label="Card title" readOnly={readOnly} />
        {description && <Description text={description} {...{ doc, name }}>
            <div className="images">{images.map((handle, index) => <figure key={`${index} ${handle.url}`}>
                <Picture doc={doc} handle={handle} alt={`Image ${index + 1}`} />
                {!readOnly && <button aria-label={`Remove image ${index + 1}`} onClick={() => card.images.removeAt(index)}>×</button>}
            </figure>)}</div>
            {!readOnly && <footer>
                <Form action={attach}><label className="button">Attach an image
                    <input name="image" type="file" accept="image/*"
                        onChange={({ target }) => target.files?.length && target.form?.requestSubmit()} />
                </label></Form>
                <button className="danger" onClick={remove}>Delete card</button>
            </footer>}
        </Description>}
    </Dialog>;
}

/** The editor with the suggestions and comments on its text. The children are shown below the editor. */
function Description({ doc, text, name, children }: Omit<Props, "readOnly"> & { text: SharedString; children: ReactNode }) {
    const user = { id: name, name };
    const { comments } = useComments({ container: doc, text, user });
    const { suggestions, canSuggest } = useSuggestions({ container: doc, text, user, part: "board" });
    const users = useMembers(doc);
    const chooser = useRef<HTMLInputElement>(null);
    const editor = useEditor({
        extensions: [
            StarterKit.configure({ undoRedo: false }),
            // With `part`, the editor is read-only for a user who may only comment.
            Collaboration.configure({ text, container: doc, part: "board", suggestions, user }),
            SuggestionHighlights.configure({ suggestions, colorOf: (author) => colorOf(author.name) }),
            CommentHighlights.configure({ comments }),
            Image,
            // An upload can fail after the dialog was closed.
            AttachedImages.configure({ container: doc, maxBytes: MAX_IMAGE_BYTES, prepare, onError: ({ message }) => alert(message) }),
        ],
        editorProps: { attributes: { role: "textbox", "aria-label": "Description", "aria-multiline": "true" } },
    }, [text, comments, suggestions]);
    return <div className="details">
        <div className="description">
            {canSuggest && <div role="group" aria-label="Format">
                <button onClick={() => editor.chain().focus().toggleBold().run()}><b>Bold</b></button>
                <button onClick={() => editor.chain().focus().toggleItalic().run()}><i>Italic</i></button>
                <button onClick={() => editor.chain().focus().toggleHeading({ level: 2 }).run()}>Heading</button>
                <button onClick={() => editor.chain().focus().toggleBulletList().run()}>List</button>
                <button onClick={() => chooser.current?.click()}>Image</button>
                <input ref={chooser} type="file" accept="image/*" multiple hidden onChange={({ target }) => {
                    editor.chain().focus().insertImages(target.files ?? []).run();
                    target.value = "";
                }} />
            </div>}
            <EditorContent editor={editor} />
        </div>
        <thalweg-threads {...{ comments, suggestions, editor, users }} />
        <div>{children}</div>
    </div>;
}

/** Returns the search for users to mention. Offline there is none, and the picker offers the authors of comments. */
function useMembers({ id }: BoardDocument) {
    const [members, setMembers] = useState<{ name: string }[]>();
    useEffect(() => void api<{ name: string }[]>("GET", `boards/${id}/members`).then(setMembers, () => {}), [id]);
    return members && ((query: string) =>
        members.filter(({ name }) => name.startsWith(query.toLowerCase())).map(({ name }) => ({ id: name, name })));
}

export function Picture({ doc, handle, alt }: { doc: BoardDocument; handle: Handle; alt: string }) {
    const { url, error } = useBlobUrl(doc, handle);
    return url ? <img src={url} alt={alt} draggable={false} /> : <span className="missing">{error && "Image not available"}</span>;
}
