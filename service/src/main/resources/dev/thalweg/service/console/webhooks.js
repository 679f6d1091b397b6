/* The webhooks of a tenant: URLs that receive events about its documents. */
import { pages, path, post, request } from "./api.js";
import { actionButton, button, checkbox, confirmed, count, date, dateAndSeconds, dialog, field, form, h, number, secret, section, table } from "./dom.js";

const EVENTS = ["document.created", "document.edited", "document.idle", "document.summarized"];

const condition = ({ enabled, reason, failingSince }) => (!enabled ? h("span", { class: "error" }, `off: ${reason}`)
  : failingSince ? h("span", { class: "error" }, "failing since ", date(failingSince)) : "on");

const change = (address, webhook) => dialog("Change this webhook", [
  field("URL", { name: "url", type: "url", required: true, value: webhook.url }),
  h("fieldset", null, h("legend", null, "Events"), EVENTS.map((event) => checkbox(event, event, webhook.events.includes(event)))),
  h("fieldset", null, h("legend", null, "Details"), checkbox("Also for local-first documents", "localFirst", webhook.localFirst),
    checkbox("With the users who have edited", "users", webhook.users)),
], "Change webhook", (values) => request("PATCH", address, {
  // An unchanged address is not checked again, so that its host need not be reachable now.
  url: values.url === webhook.url ? undefined : values.url,
  events: EVENTS.filter((event) => event in values),
  localFirst: "localFirst" in values,
  users: "users" in values,
}));

const result = ({ status, error }) => error ?? status ?? "–";

const attemptList = ({ attempts, history }) => history.length > 0 && h("details", null, h("summary", { class: "note" }, "Each attempt"),
  h("ol", { class: "attempts" }, history.map((attempt) => h("li", { value: attempt.number }, dateAndSeconds(attempt.started), " to ", h("code", null, attempt.url), `: ${result(attempt)}`))),
  attempts > history.length && h("p", { class: "note" }, `${count(attempts - history.length, "attempt")} without a stored result`));

async function deliveryList(at, address, webhook) {
  const { state } = at;
  const { failed, pages: wanted } = state.deliveries;
  const { rows, more } = await pages(`${address}/deliveries`, { failed }, "deliveries", wanted, at.signal);
  const show = (changed) => {
    Object.assign(state.deliveries, changed);
    at.refresh();
  };
  return h("div", { key: webhook.id, class: "deliveries" }, h("h3", null, `Deliveries of the webhook ${webhook.url}`),
    h("form", { class: "filter", oninput: (event) => show({ failed: event.target.checked, pages: 1 }) }, checkbox("Only those whose last attempt failed", "failed", failed)),
    table("Deliveries", [
      { title: "Event", cell: ({ type }) => type },
      { title: "Document", cell: ({ payload }) => JSON.parse(payload).data.document ?? "–" },
      { title: "Occurred", cell: ({ payload }) => dateAndSeconds(Date.parse(JSON.parse(payload).timestamp)) },
      { title: "State", cell: (delivery) => delivery.state },
      { title: "Attempts", cell: ({ attempts }) => number(attempts) },
      { title: "Next attempt", cell: ({ nextAttempt }) => (nextAttempt ? dateAndSeconds(nextAttempt) : "–") },
      { title: "Response", cell: (delivery) => [result(delivery), attemptList(delivery)] },
      { title: "", plain: true, cell: ({ id }) => actionButton("Send again", () => post(`${address}/${path("deliveries", id)}`)) },
    ], rows, failed ? "No delivery has failed." : "Nothing was sent in the last 7 days."),
    more && h("p", { class: "actions" }, button("Show more", () => show({ pages: wanted + 1 }))));
}

/**
 * Returns the section of a tenant's page.
 *
 * @param tenant the address of its routes
 */
export async function webhookSection(at, tenant, webhooks) {
  const { state } = at;
  const addressOf = ({ id }) => `${tenant}/${path("webhooks", id)}`;
  const select = ({ id }) => {
    if (state.deliveries?.id !== id) state.deliveries = { id, failed: false, pages: 1 };
  };

  const actions = (webhook) => h("div", { class: "buttons" },
    webhook.enabled && actionButton("Send a test", async () => {
      await post(`${addressOf(webhook)}/test`);
      select(webhook);
    }),
    button("Deliveries", async () => {
      select(webhook);
      await at.refresh();
      document.querySelector(".deliveries h3")?.scrollIntoView({ block: "center" });
    }),
    actionButton(webhook.enabled ? "Switch off" : "Switch on", () => request("PATCH", addressOf(webhook), { enabled: !webhook.enabled })),
    button("Change…", () => change(addressOf(webhook), webhook)),
    button("Replace secret…", () => confirmed("Replace the secret?", "Events are signed with the new secret, and for one more day also with the old one.", null, "Replace secret", async () => {
      state.secret = { id: webhook.id, ...await post(`${addressOf(webhook)}/secret`) };
    })),
    button("Delete…", () => confirmed("Delete this webhook?", `${webhook.url} receives no more events.`, null, "Delete webhook", () => request("DELETE", addressOf(webhook)))));

  const [selected, signed] = [state.deliveries, state.secret].map((chosen) => webhooks.find(({ id }) => id === chosen?.id));
  return section("Webhooks",
    h("p", { class: "lead" }, "Your servers can receive an event when a document is created, edited, idle or summarized."),
    h("div", { class: "webhooks" }, table("Webhooks", [
      { title: "URL", cell: ({ url }) => url },
      { title: "Events", cell: ({ events, localFirst }) => [events.map((event) => event.replace("document.", "")).join(", "), localFirst ? "; also of local-first documents" : null] },
      { title: "State", cell: condition },
      { title: "", plain: true, cell: actions },
    ], webhooks, "No server receives events.")),
    h("div", { "aria-live": "polite" }, signed && secret(`This secret signs the events for ${signed.url}. It is shown only on this visit.`, state.secret.secret)),
    form([field("URL", { name: "url", type: "url", required: true, placeholder: "https://" })], "Add webhook", async ({ url }, shown) => {
      state.secret = await post(`${tenant}/webhooks`, { url });
      shown.reset();
    }, { class: "filter" }),
    selected && await deliveryList(at, addressOf(selected), selected));
}
