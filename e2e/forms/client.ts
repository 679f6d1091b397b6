// The client and the document that the address of a page names.
import { ThalwegClient } from "thalweg/app";

const query = new URLSearchParams(location.search);
export const id = query.get("id")!;
export const client = new ThalwegClient({
    url: query.get("url")!,
    tokenProvider: { fetchToken: () => query.get("token")! },
});
export const newLine = () => ({ article: "", count: 1 });
