import { SchemaFactory, SharedTree, ThalwegClient, TreeViewConfiguration } from "thalweg/app";
import { backendOptions } from "thalweg/backend";
import { bindForm } from "thalweg/forms";

const types = new SchemaFactory("shop");
class Order extends types.object("Order", { article: types.string, amount: types.number }) {}
const configuration = new TreeViewConfiguration({ schema: Order });

const container = await new ThalwegClient(await backendOptions()).open(
    "form",
    { initialObjects: { order: SharedTree } },
    {
        initialize: ({ order }) => order.viewWith(configuration).initialize({ article: "", amount: 1 }),
    },
);
bindForm(document.forms[0], { container, value: container.initialObjects.order.viewWith(configuration).root });
bound(() => container.synced());
