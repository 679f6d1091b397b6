/**
 * The properties of `thalweg-inbox`, a bell with the notifications of the Spring Boot starter's bean `Inbox`. It loads no client.
 *
 * It asks for the count each minute, but only while the page is visible and was used within five minutes, so that an idle session ends.
 * If a request fails, it keeps its count, and asks again within 15 seconds and then each minute.
 * Each `thalweg-threads` in the page marks its unread cards with the attribute `data-thalweg-unread`. A card is read when its end has been
 * visible for a second.
 */
export interface InboxProperties {
    /** Where the starter has its routes, with the context path. The default is that of `setBackend` or of the WebJar's `document.js`, or else `/thalweg`. Also an attribute. */
    path?: string | undefined;
    /** The id of the tenant, by default that of `TenantResolver.tenantOf`. Also an attribute. */
    tenant?: string | undefined;
}
