import { useEffect, useState } from "react";
import { api, type BoardInfo, type Role } from "./api";
import { Avatar, Dialog, Form } from "./parts";

interface Member {
    name: string;
    role: Role;
}

export function ShareDialog({ board, onClose }: { board: BoardInfo; onClose: () => void }) {
    const path = `boards/${board.id}/members`;
    const [members, setMembers] = useState<Member[]>([]);
    const [error, setError] = useState<Error>();
    useEffect(() => void api<Member[]>("GET", path).then(setMembers, setError), [path]);
    const change = (method: string, name: string, body?: object) =>
        api<Member[]>(method, `${path}/${encodeURIComponent(name)}`, body).then(setMembers);
    return (
        <Dialog label="Share" onClose={onClose}>
            <h2>Share {board.title}</h2>
            <Form action={({ name, role }) => change("PUT", name.trim(), { role })}>
                <input
                    name="name"
                    required
                    aria-label="Name of the user"
                    placeholder="Name of the user"
                    autoCapitalize="none"
                />
                <select name="role" aria-label="Role">
                    <option value="EDITOR">can edit</option>
                    <option value="REVIEWER">can suggest</option>
                    <option value="COMMENTER">can comment</option>
                    <option value="VIEWER">can view</option>
                </select>
                <button className="primary">Add</button>
            </Form>
            {error && <p role="alert">{error.message}</p>}
            <ul>
                {members.map(({ name, role }) => (
                    <li key={name}>
                        <Avatar name={name} /> <b>{name}</b> <small>{role.toLowerCase()}</small>
                        {role !== "OWNER" && (
                            <Form action={() => change("DELETE", name)}>
                                <button aria-label={`Remove ${name}`}>Remove</button>
                            </Form>
                        )}
                    </li>
                ))}
            </ul>
        </Dialog>
    );
}
