// The tokens that all services check: JSON web tokens of Thalweg's development tenant.
import { createHmac } from "node:crypto";

export const TENANT = "tinylicious";
export const KEY = "12345";

const signature = (text: string) => createHmac("sha256", KEY).update(text).digest("base64url");
const encode = (value: object) => Buffer.from(JSON.stringify(value)).toString("base64url");

export function token(documentId: string, user: string): string {
    const iat = Math.floor(Date.now() / 1000);
    const scopes = ["doc:read", "doc:write", "summary:write"];
    const claims = {
        tenantId: TENANT,
        documentId,
        user: { id: user, name: user },
        scopes,
        iat,
        exp: iat + 3600,
        ver: "1.0",
    };
    const text = `${encode({ alg: "HS256", typ: "JWT" })}.${encode(claims)}`;
    return `${text}.${signature(text)}`;
}

export function permits(jwt: string, documentId: string): boolean {
    const end = jwt.lastIndexOf(".");
    if (jwt.slice(end + 1) !== signature(jwt.slice(0, end))) return false;
    const claims = JSON.parse(Buffer.from(jwt.slice(jwt.indexOf(".") + 1, end), "base64url").toString());
    return claims.documentId === documentId && claims.exp * 1000 > Date.now();
}
