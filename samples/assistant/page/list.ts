import { api, byId, h, leftOut, onSubmit, report, titleOf, user, type Omission } from "./common";

const linkTo = (id: string) => h("a", { href: `contract.html?${new URLSearchParams({ id })}` }, titleOf(id));

async function showContracts(): Promise<void> {
    const ids = (await api<string[]>("contracts")).sort((one, other) =>
        one.localeCompare(other, "en", { numeric: true }),
    );
    const rows = ids.map((id) => h("li", {}, linkTo(id), h("span", {}, id.split(":")[0]!)));
    byId("contracts").replaceChildren(...(rows.length > 0 ? rows : [h("li", {}, "There are no contracts yet.")]));
}

document.querySelector("select")!.append(...user.customers.map((name) => new Option(name)));
onSubmit(byId("example"), async () => {
    const { id } = await api<{ id: string }>("staff/examples", {});
    report();
    linkTo(id).click();
});
onSubmit(byId("upload"), async (fields) => {
    const { id, omissions } = await api<{ id: string; omissions: Omission[] }>("staff/contracts", fields);
    report(`“${titleOf(id)}” is ready. What the page leaves out stays in the file.`, leftOut(omissions));
    await showContracts();
});
await showContracts();
