// Runs the code of docs/ag-grid.md, which AgGridIT has written to the folder target.
import { ThalwegClient, Tree } from "thalweg/app";
import { showStock } from "./target/stock.ts";

const query = new URLSearchParams(location.search);
const client = new ThalwegClient({ url: query.get("url"), tokenProvider: { fetchToken: () => query.get("token") } });
window.binding = await showStock(client, query.get("id"));

const rowOf = (id) => window.binding.grid.getRowNode(id).data;
window.remove = (id) => Tree.parent(rowOf(id)).removeAt(Tree.key(rowOf(id)));
window.isRemoved = (id) => Tree.status(rowOf(id)) !== "inDocument";
