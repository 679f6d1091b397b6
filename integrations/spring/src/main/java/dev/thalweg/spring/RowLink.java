package dev.thalweg.spring;

import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.text.HtmlText;
import dev.thalweg.spring.internal.rows.text.PlainText;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;

/**
 * Makes documents the shared forms of rows that other code also writes. Each edit is written to the tables before the
 * service stores it, and open documents receive what other code writes. Declare the link as a bean:
 *
 * <pre>
 * record OwnerForm(String city, List&lt;PetRow&gt; pets) {}
 * record PetRow(&#64;Identifier String id, String name) {}
 *
 * &#64;Bean
 * RowLink owners() {
 *     return RowLink.of("owner-", TYPE, OwnerForm.class, Owner.class).allowDeleting("pets");
 * }
 * </pre>
 *
 * <p>Options return a copy. They name components by paths without indexes, such as {@code pets.name}. An unknown path, or
 * a component that cannot be mapped, stops the start of the application. Thread-safe.
 *
 * <p>Edits of the backend are written like those of users. So is the restore of a version. The
 * {@linkplain dev.thalweg.spring package} describes transactions, locks, validation, refreshes and restores.
 */
public final class RowLink extends LinkDefinition.Owner {
    /**
     * The application's part of each write.
     *
     * @param <E> the root entity
     */
    @FunctionalInterface
    public interface Around<E> {
        /**
         * Checks and completes an edit in its transaction, with the author's {@code Authentication}. An exception rolls
         * the transaction back. One edit can take several transactions, so send mails only after the commit. The
         * edit does not wait for what runs then, and stays saved if that fails.
         *
         * <p>Listeners that run after the commit need {@code REQUIRES_NEW} to write, and their exceptions are logged.
         * The listeners of one document run in the order of its edits, unless they are {@code @Async} or it moves to
         * another instance. Each holds one of the link's connections, so slow ones delay edits and polls. If one is
         * still running after one or two seconds, the log shows its stack, and the health is {@code DEGRADED} until it
         * ends.
         *
         * <p>While a listener is running, one more edit of its document is saved. After a second, so are all edits of
         * the application's own {@code ThalwegClient}, so the listener can wait for one. Their listeners wait for their
         * turn, unless the links have no connection left and a listener has run for ten seconds. One such edit at a
         * time then gets a further connection, and the loss of the order is logged. All clients with {@code doc:manage}
         * or in the service's process count as the application's own.
         *
         * <p>A hook that exceeds the time limit is not interrupted, but its transaction is ended, and its further
         * statements fail. It runs outside any request, so beans with the scope of a request or session fail.
         * A hook runs into that limit if it uses {@code REQUIRES_NEW} to insert a row that refers to a deleted entity,
         * or in MariaDB to any locked one. The log shows where the hook is waiting.
         *
         * @param entity the locked root, as the table has it
         * @param edit   changes the entities and flushes them. Run it once on the calling thread, or throw
         */
        void write(E entity, Runnable edit, Rows.Write<?> write);
    }

    private final LinkDefinition definition;
    private final @Nullable String tenantId;

    private RowLink(LinkDefinition definition, @Nullable String tenantId) {
        this.definition = definition;
        this.tenantId = tenantId;
    }

    /**
     * Links a record to a JPA entity. Each component stands for the attribute with its name: a list of records for a
     * one-to-many association, a nested record for an embeddable, a key for a reference to another entity, a list of keys
     * for a many-to-many association, and a list of values for an element collection.
     *
     * <ul>
     * <li>A collection can be a list or a set. Children are sorted by {@code @OrderColumn}, by {@code @OrderBy} or by
     * key.
     * <li>The {@code @Identifier} of a child is not its key, so the row keeps its focus and comments when the database
     * assigns a key. A child that is moved to the same list of another parent keeps its key and its unmapped columns.
     * <li>Let the binding of a page create the rows of a list. If a child has a required column that the record lacks,
     * set it in a field initializer or a {@code @PrePersist} method, which can read the parent and the author's
     * {@code Authentication}.
     * <li>A new row has the class that its list declares. If that is abstract, adding a row is rejected. The log of the
     * start names each list to which users can never add a row, such as one with a required reference that lacks
     * {@link #allowReference}.
     * <li>A list of keys or values is a set, on either side of a {@code @ManyToMany}. Only the additions and removals
     * of an edit are written. They never conflict, and delete no entity. Other elements keep their order and
     * duplicates.
     * <li>An optional embeddable is absent if all its columns are {@code NULL}. In a new row, an absent value leaves
     * the entity's default.
     * <li>A day is written as its midnight in the JVM's time zone. In a column without a zone, a time in the repeated
     * hour at the end of summer time can shift by an hour.
     * <li>Decimals are compared by value. The next refresh brings what a setter, a hook or the database has made of a
     * value. It also adds the optional components of a later release.
     * <li>The link calls setters where they exist, and entity listeners run. An edit of a child also raises the
     * {@code @Version} of its root. That protects the child only from code that also changes or merges the root.
     * </ul>
     *
     * @param prefix the id of a document is this text followed by the key of its row. No other document may begin with it
     * @param type   has one tree whose root is the record, and may have further parts. The authors of its
     *               comments are {@linkplain dev.thalweg.jvm.comments.Comments#rule protected}
     */
    public static RowLink of(String prefix, DocumentType<?> type, Class<?> record, Class<?> entity) {
        return new RowLink(new LinkDefinition(prefix, type, record, new LinkDefinition.Entity(entity)), null);
    }

    /**
     * Links a record to rows that the application loads and writes itself.
     *
     * @param keys the class of the root's key: a whole number, {@code UUID} or {@code String}
     * @see #of(String, DocumentType, Class, Class)
     */
    public static <K, R> RowLink of(String prefix, DocumentType<?> type, Class<R> record, Class<K> keys,
            Rows<K, R> rows) {
        return new RowLink(new LinkDefinition(prefix, type, record, new LinkDefinition.Custom<>(keys, record, rows)),
                null);
    }

    /**
     * Lets users write together in a column with plain text, or with the source of Markdown. Each edit writes the whole
     * column, so give pages a {@code typingInterval}.
     *
     * <ul>
     * <li>If other code changes the column, only the words that differ are replaced, so comments and suggestions on the
     * others stay. Edits wait for that refresh, and both changes are kept, also of the same word.
     * <li>After the database or the documents are restored from a backup, the column wins.
     * <li>If a hook or a constraint of any attribute refuses an edit of the text, the keys that continue this edit are
     * taken back, too. All these words are returned when the user pauses for a second.
     * <li>If a hook removes or replaces words, editors show that at the first poll after a pause of two seconds. The
     * history keeps the typed words.
     * <li>If a hook trims, escapes, inserts or appends, editors keep what was typed. That lasts until other code writes
     * the column, the service loads the document again, or another instance refreshes it.
     * <li>{@code NULL} is read as an empty text, and CRLF as LF. An emptied text writes an empty string.
     * <li>When a release adds a text, the next refresh adds the part, or replaces its content. An instance whose type
     * lacks the text returns the words that users type into it, or defers them if their type has a higher release.
     * <li>Without a {@code typingInterval}, each key is an edit. A longer interval saves transactions, but a rejection
     * takes back more words. Keys that wait count as unsaved, and a store keeps them across a reload.
     * <li>Each poll reads the texts of all open documents.
     * </ul>
     *
     * @param name of a {@code SharedString} in the document's type, and of a {@code String} attribute of the root entity
     */
    public RowLink text(String name) {
        return with(copy -> copy.texts.put(Objects.requireNonNull(name, "name"), new PlainText()));
    }

    /**
     * Like {@link #text}, for rich text in a column with HTML. An edit changes only what the user has changed, and adds
     * no scripts, event handlers or unsafe URLs. Classes, ids, styles, figures, comments, frames and blank lines stay,
     * although editors do not show them. So do scripts that other code has written.
     *
     * <p>Enter repeats a paragraph or an item with its class and style, but without its id and event handlers. Spaces that
     * a browser would collapse can be left out. A font that a block inherits from an element around it can be replaced,
     * but not removed. Editors show the indents of TinyMCE and CKEditor; a text that an earlier release has opened gets
     * them when other code changes its column.
     *
     * <p>Content that a user removes and brings back unchanged, by undo or paste, gets its markup again, and so does
     * a restored version. For that, about 1 MB of the latest edits are kept beside the document. They are forgotten on
     * an erasure, when other code changes the column, and if the application is killed within seconds of a later edit.
     * An undo that would then lack markup is rejected, unless you call {@link #allowSimplifying}, and a restore names the
     * text in its preview and its result. A copy has only the standard markup.
     *
     * <p>A restore brings back the markup of what any user has removed, even after a restart. Edits are forgotten when
     * other code changes the column because that code may have sanitized it. A restore then brings back only the words
     * and their formats. Its preview also names the text if other code or an earlier release may have removed that
     * content from a column that had hidden markup in that version, or still has some.
     *
     * <p>The tags of templates, such as those of FreeMarker, Velocity and Handlebars, keep their source and their place.
     * An edit is rejected if it would change or move one that the user has not touched, paste one with escaped characters,
     * or leave a hidden end tag without its start tag, unless you call {@link #allowSimplifying}. Users can edit and add
     * tags, and so write any expression.
     *
     * <p>An edit that cannot be applied in this way is rejected with {@code row-invalid-value}, such as one inside a
     * MathML formula. A value is read-only if it cannot be written back unchanged, or if browsers might parse it in
     * another way. With {@link #allowSimplifying}, both are written in the standard markup instead. A value is also
     * read-only if it has more than 256 levels of elements, or is too large for the maximum heap. Its memory is
     * estimated as 480 bytes for each character of the text, 550 for each element of the column, and 1,100 for each
     * element that editors show.
     *
     * <p>A new paragraph, item or cell repeats the class and style of a neighbour of its kind. An emptied text still
     * has its comments, frames and scripts. The block comments of WordPress do not follow when users split, join or
     * change blocks, and its paragraphs that only blank lines separate are shown as one.
     *
     * <p>The element {@code thalweg-status} names a text that is read-only. A hook that sanitizes the column removes
     * the kept markup at the first edit, unless its rules allow that markup.
     *
     * <p>Give a Tiptap of your own an extension for everything in the column. {@code StarterKit} alone hides images and
     * colours, and shows cells as paragraphs, although the column keeps all of them. Add {@code TextStyleKit},
     * {@code TableKit} and {@code Image}. Leave the option {@code inline} of the latter off, because it hides each
     * image that is alone in its paragraph.
     *
     * @throws IllegalStateException without the dependency {@code thalweg-richtext}, which the starter includes
     */
    public RowLink html(String name) {
        return with(copy -> copy.texts.put(Objects.requireNonNull(name, "name"), new HtmlText()));
    }

    /**
     * Lets an edit of some {@link #html} columns rewrite the whole value in the standard markup if it cannot keep the
     * markup. That removes classes, ids and all else that editors do not show, and can damage a template.
     */
    public RowLink allowSimplifying(String... names) {
        return with(copy -> copy.simplified.addAll(List.of(names)));
    }

    /**
     * Confirms that documents may have some attributes as plain text, and with them their history and their backups. A
     * link does not start with an attribute that its column may encrypt: one with a {@code @ColumnTransformer}, a
     * converter to a string or to bytes, a {@code UserType}, a {@code JdbcType} or
     * {@code JavaType} that is not Hibernate's, or a {@code @Formula} or {@code @Subselect} that calls a function whose
     * name has "decrypt". Enums and booleans are exempt.
     *
     * @param paths of components or texts. That of a list or a nested record includes everything in it
     */
    public RowLink allowPlainText(String... paths) {
        return with(copy -> copy.plainText.addAll(List.of(paths)));
    }

    /**
     * Confirms that all users of a document may see and edit what some filters, loaders or callbacks hide from the rest of
     * the application. A link selects the columns itself, so it does not start with one of these that is not named here:
     *
     * <ul>
     * <li>A {@code @Filter} or {@code @FilterJoinTable} of a linked entity or collection, unless it is
     * {@code autoEnabled}, or {@link #tenantAttribute} replaces it. That of a subclass always counts.
     * <li>An {@code @SQLSelect} or {@code @HQLSelect}, whose name is like {@code Customer} or {@code Customer.notes}.
     * <li>The {@code onLoad} of an interceptor, or a {@code @PostLoad} method, whose name is like {@code Customer.mask}.
     * If the entity has a transient field, such a method only causes a warning.
     * </ul>
     *
     * <p>No filter can depend on the user, because all users of a row share one document.
     */
    public RowLink allowBypassing(String... names) {
        return with(copy -> copy.bypassed.addAll(List.of(names)));
    }

    /**
     * Rejects edits of some components. For a list or a nested record, that includes everything in it.
     *
     * <p>In a new row, such a component must be absent, empty, zero, {@code false}, or the value that the row gets
     * anyway.
     */
    public RowLink readOnly(String... paths) {
        return with(copy -> copy.readOnly.addAll(List.of(paths)));
    }

    /**
     * Lets edits delete the rows of some lists. To delete a row that has children, their list must allow it, too.
     *
     * <p>A deletion follows the cascades of the entities and tables, also to children that the record lacks. H2 cannot
     * protect a child that another transaction is inserting at that moment. Undo inserts a row with a new key, and with
     * defaults in its unmapped columns.
     *
     * <p>A restore deletes the rows that were added since its version, unless they have data that the record lacks.
     */
    public RowLink allowDeleting(String... paths) {
        return with(copy -> copy.deletable.addAll(List.of(paths)));
    }

    /** Lets edits reorder lists whose order {@link Rows} stores. With JPA, an {@code OrderColumn} has this effect. */
    public RowLink allowReordering(String... paths) {
        return with(copy -> copy.ordered.addAll(List.of(paths)));
    }

    /**
     * Lets edits change a reference to another JPA entity, or a list of such keys. Both are otherwise read-only.
     *
     * <p>The check gets each entity that an edit adds, but none that it removes.
     *
     * @param check returns whether the author may choose or add an entity. It runs in the transaction of the edit, with the
     *              author's {@code Authentication}. Users can send any key, also that of another customer's row
     */
    public <E> RowLink allowReference(String path, Class<E> entity, BiPredicate<? super E, Rows.Write<?>> check) {
        return with(copy -> copy.references.put(path, new LinkDefinition.Reference<>(entity, check)));
    }

    /**
     * Runs the application's code around each write of a JPA link, for example to check the state of a workflow or to
     * compute a total. Forms receive its changes with the next refresh. A further hook runs inside the earlier ones.
     *
     * <ul>
     * <li>The hook is not called if the table already has the edit.
     * <li>Running the edit flushes it, so the hook's queries see it. Constraints must hold by then, and a root that the
     * hook changes afterwards gets a second version.
     * <li>Rows that the edit has added, moved or deleted must stay as it has placed them.
     * <li>The root and the edited rows are locked. If the hook changes another row of the form that has been written
     * since its load, the transaction is repeated. Other entities that it changes need a {@code @Version} or a lock.
     * <li>The transaction puts nothing into Hibernate's second-level cache, and evicts what it writes.
     * </ul>
     *
     * @param entity the class of the root entity
     */
    public <E> RowLink around(Class<E> entity, Around<E> hook) {
        return with(copy -> copy.hooks.add(new LinkDefinition.Hook<>(Objects.requireNonNull(entity, "entity"),
                Objects.requireNonNull(hook, "hook"))));
    }

    /**
     * Gives each write an {@code Authentication} with the application's own kind of principal. By default, the
     * principal is the user's id.
     *
     * @param author gets one with the user's id as its name, and the authorities from the token. It runs before the
     *               transaction, inside the {@link #tenantScope}. For an edit of the backend's own client, that name is
     *               {@code thalweg.user}, by default {@code backend}, which is no user of the application
     */
    public RowLink author(Function<Authentication, Authentication> author) {
        return with(copy -> copy.author = Objects.requireNonNull(author, "author"));
    }

    /**
     * Limits each tenant to the JPA entities that have its id in an attribute. An application with a
     * {@link TenantResolver} needs this option or {@link #tenantScope}.
     *
     * <p>New children get the root's value, such as its {@code organization}, if they have that attribute. A reference
     * is rejected if its entity has that attribute with another tenant. For other entities, the check of
     * {@link #allowReference} must compare the tenant itself, with {@code write.tenantId()}.
     *
     * <p>It replaces a {@code @Filter} of the root that only tests this attribute's column, also on the children.
     *
     * @param attribute of the root entity, such as {@code tenant} or {@code organization.id}
     */
    public RowLink tenantAttribute(String attribute) {
        return with(copy -> copy.tenantAttribute = Objects.requireNonNull(attribute, "attribute"));
    }

    /**
     * Lets the application limit each transaction to a tenant, for example with a thread-local variable that selects a
     * schema.
     *
     * <p>Set the tenant, run the work, and reset the tenant. Polls have no {@code Authentication}. If both methods of
     * your {@link Rows} filter by {@code tenantId()}, pass {@code (tenant, work) -> work.run()}.
     *
     * <p>A scope cannot enable Hibernate's {@code @Filter}. If one selects the tenant, the link also needs
     * {@link #tenantAttribute}.
     *
     * <p>The document of a lost row is {@linkplain #deleteDocument moved away} only if Hibernate's tenant identifiers are
     * the ids of the tenants.
     *
     * @param scope gets the id of the tenant and the transaction, which it must run on the calling thread
     */
    public RowLink tenantScope(BiConsumer<String, Runnable> scope) {
        return with(copy -> copy.tenantScope = Objects.requireNonNull(scope, "scope"));
    }

    /**
     * Lets rows be shared whose keys have spaces, slashes, umlauts or any other characters. Otherwise the id of a document
     * must be printable ASCII without spaces and any of {@code /\?#%}.
     *
     * <p>Keys of ASCII letters, digits, {@code -}, {@code _} and {@code .} keep their ids. Each other character becomes
     * three for each of its bytes in UTF-8, and an id can have at most 200. So get ids from {@link #documentId}, and keys
     * from {@link #key}.
     *
     * <p>If a row with another character, such as {@code @}, already has a document, it gets a new one without the
     * comments and the history. Call {@link #deleteDocument} for such rows before you add this option.
     */
    public RowLink encodeKeys() {
        return with(copy -> copy.encodesKeys = true);
    }

    /**
     * Returns the id of a row's document, for the {@code name} of {@code thalweg-document}. It makes no query. If
     * this bean is named {@code productLink}, Thymeleaf calls it with
     * <code>th:name="${&#64;productLink.documentId(product.id)}"</code>.
     *
     * @throws IllegalArgumentException if the link {@linkplain #encodeKeys encodes keys}, and this one has an unpaired
     *                                  surrogate
     */
    public String documentId(Object key) {
        return definition.documentId(key);
    }

    /**
     * Returns the key in the id of a document, for a {@link DocumentAuthorizer} or an {@link Inbox}. It makes no query.
     *
     * @return any text that a user has sent, so it need not be a number or a UUID. Empty if {@link #documentId} has
     *         this result for no text, as for the id of another link
     */
    public Optional<String> key(String documentId) {
        return Optional.ofNullable(definition.key(documentId));
    }

    /**
     * Returns a view of this bean whose {@link #prepare}, {@link #refresh}, {@link #removeUnlinked},
     * {@link #eraseHistory} and {@link #deleteDocument} work in a tenant. With a {@link TenantResolver}, these methods otherwise throw an
     * {@link IllegalStateException}.
     */
    public RowLink forTenant(String id) {
        return new RowLink(definition, Objects.requireNonNull(id, "id"));
    }

    /**
     * Creates or refreshes the document of a committed row, and waits for that. Call it before the backend opens the
     * document. For pages, the token endpoint does so.
     *
     * <p>Only the link creates documents with its prefix. One that no client has open stays outdated until a token,
     * this method or {@link #refresh} asks for it. A locked document is refreshed after it is unlocked; its lock does
     * not keep other code from writing the rows.
     *
     * <p>With open-in-view, this call needs a second connection. A request for a token does not, because it returns its
     * connection first.
     *
     * @return the id of the document, or empty if there is no such row
     * @throws dev.thalweg.jvm.ServiceException if the rows cannot be read, the document cannot be written, or its id
     *                                          is {@linkplain #encodeKeys not valid}
     */
    public Optional<String> prepare(Object key) {
        String id = documentId(key);
        return definition.running().prepare(tenantId, id) ? Optional.of(id) : Optional.empty();
    }

    /**
     * Brings the document of a row up to date, if it has one, without waiting for the next poll. This never blocks. In a
     * transaction, the refresh begins after the commit.
     */
    public void refresh(Object key) {
        definition.running().refresh(tenantId, documentId(key));
    }

    /**
     * Empties some texts of a row's document that no refresh empties, and waits for that. No column is changed.
     *
     * <p>Once no other release runs, each refresh removes the fields that the record lacks, and the linked texts that the
     * type no longer declares. It keeps a text that may have no other copy: one with pending suggestions, and one that it
     * has not seen linked. With open-in-view, this call needs a second connection.
     *
     * @param texts the names of parts that are no longer linked. Those that the document lacks are ignored
     * @return the id of the document, or empty if the row has none. No document is created
     * @throws IllegalArgumentException         if one of the texts is linked, or is a part of another type
     * @throws dev.thalweg.jvm.ServiceException if the document may still have the values: with 409 if it is locked, and
     *                                          with 503 if you should call it again
     */
    public Optional<String> removeUnlinked(Object key, String... texts) {
        String id = documentId(key);
        return definition.running().removeUnlinked(tenantId, id, List.of(texts)) ? Optional.of(id) : Optional.empty();
    }

    /**
     * Removes from all documents of this link the values that it no longer shares, and permanently erases their history
     * with all named versions. That includes the documents of deleted rows. Call it outside a transaction after you have
     * taken a secret out of the link, and again after a roll-back. It takes some time for each document.
     *
     * <p>Comments keep their quotations, and no column is changed.
     *
     * @param texts further ones to empty, as for {@link #removeUnlinked}
     * @return the number of documents
     * @throws dev.thalweg.jvm.ServiceException with 503 if another release may be running. With 409 if some documents
     *                                          have failed, such as locked ones; all others have been erased then
     */
    public int eraseHistory(String... texts) {
        return definition.running().eraseHistory(tenantId, List.of(texts));
    }

    /**
     * Deletes the document of a row with its comments and history, and waits for that. The row is not changed. Call it
     * after a row was deleted for good: another row with the same key can otherwise get this document.
     *
     * <p>If Hibernate generates that key again, as after a restore of the tables, the link moves the earlier document to a
     * reserved id. This method and {@link #eraseHistory} also delete what was moved. The application's thread does not
     * wait for the move, but the tokens and refreshes of the same instance do. A move that has failed is repeated
     * before that instance issues a token, unless the document has changed since.
     *
     * <p>While the root row is missing, edits are rejected and forms close with 403. The link never deletes the
     * document by itself, because a job may delete a row and insert it again. With open-in-view, this call needs a
     * second connection.
     *
     * @throws dev.thalweg.jvm.ServiceException if the document may still exist; call it again then
     */
    public void deleteDocument(Object key) {
        definition.running().delete(tenantId, documentId(key));
    }

    @Override
    protected LinkDefinition definition() {
        return definition;
    }

    private RowLink with(Consumer<LinkDefinition> change) {
        LinkDefinition copy = definition.copy();
        change.accept(copy);
        return new RowLink(copy, tenantId);
    }
}
