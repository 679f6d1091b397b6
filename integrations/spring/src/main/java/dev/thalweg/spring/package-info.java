/**
 * Thalweg in a Spring Boot application. Start with {@link dev.thalweg.spring.DocumentAuthorizer}. The rest of this page
 * describes how a {@link dev.thalweg.spring.RowLink} uses the application's database.
 *
 * <h2>Databases</h2>
 *
 * <p>MariaDB is tested with its own Connector/J, including the dialect that Hibernate chooses for MySQL's driver. With
 * that dialect, MariaDB refuses Hibernate's own SQL for secondary tables and for the pessimistic locks of your code.
 *
 * <p>In PostgreSQL, entities are written with the default isolation level of your connections, usually
 * {@code READ COMMITTED}. A service that joins the transaction cannot change that level with {@code @Transactional}.
 * {@link dev.thalweg.spring.Rows} are written with {@code REPEATABLE READ}. In MariaDB and H2, both are written with
 * {@code READ COMMITTED}.
 *
 * <p>The link's settings end with each transaction, so it works behind PgBouncer. The exception is an application that
 * begins each transaction with a query, such as {@code select set_config(...)}. The link must then set the isolation
 * level of the session; {@code set local} avoids that.
 *
 * <h2>The time limit of a write</h2>
 *
 * <p>The limit is four fifths of the service's {@code check-time}, and includes the hooks. A transaction that has not
 * begun its commit by then is rolled back, and the client sends the edit again. The third deferral in a row is logged,
 * except during an outage.
 *
 * <p>If the transaction is still open after one and a half times the limit, the link closes its connection. The hook is
 * not interrupted, and its further statements fail. While several such hooks of a document are running, the pause
 * between its attempts doubles, up to 63 times the limit.
 *
 * <h2>Locks and conflicts</h2>
 *
 * <p>If another transaction has a lock, the edit is deferred after these waits:
 *
 * <ul>
 * <li>For the root, PostgreSQL waits for a fifth of {@code deadlock_timeout}, and at most 200 ms. MariaDB waits for one
 * second, and H2 for its {@code LOCK_TIMEOUT}.
 * <li>For other entities that the edit changes, there is no wait.
 * <li>For the locks of foreign keys, unique indexes, join tables, cascades, hooks and {@code Rows}, PostgreSQL and H2
 * wait as for the root, and MariaDB until the time limit.
 * </ul>
 *
 * <p>A wait of the last kind can still be part of a deadlock in which the database aborts your transaction. In
 * PostgreSQL, that happens only if your transaction has been waiting for most of {@code deadlock_timeout} already.
 *
 * <p>Another row of the form that a hook changes is locked at the flush, and compared with what Hibernate has loaded.
 * If they differ, the transaction is repeated at once, and locks that row first.
 *
 * <p>Hibernate writes a {@code List} that has a table of its own by deleting all elements and inserting them again. So
 * its elements are locked before it is loaded. If only a hook changes it, they are locked and compared at the flush. In
 * MariaDB, the lock of the owner keeps out new elements. In H2, no lock does, so they are counted again at the flush.
 * In PostgreSQL, that lock admits rows that refer to the owner, such as a hook's audit entry in a second transaction.
 * So the link counts the elements, and repeats the transaction if there are more before the deletion, or if more are
 * deleted. The latter number needs PostgreSQL's default {@code track_counts = on}.
 *
 * <p>What a write has made of a value is no conflict for later edits. That applies to the edited rows, to the
 * attributes that Hibernate has written for a hook, and to all read-only columns, which a hook may change with SQL.
 *
 * <h2>Validation</h2>
 *
 * <p>Bean Validation always checks a changed value, with its constraints on the entity and on the record's component.
 * An entity is checked with the groups in the JPA properties {@code jakarta.persistence.validation.group.pre-persist}
 * and {@code pre-update}, or with {@code Default}. Of several validator beans, the link takes the primary one, or else
 * that of Spring MVC, or else the first. The rest depends on whether Hibernate validates, as it does by default:
 *
 * <table class="striped">
 * <caption>Other constraints than those of a changed value</caption>
 * <tr><th>case<th>Hibernate validates<th>Hibernate's validation is off
 * <tr><td>another invalid value of the entity, even one that a hook sets<td>rejects the edit<td>is ignored
 * <tr><td>a constraint on the class, or an {@code @AssertTrue} method<td>rejects the edit
 * <td>rejects it only if the entity met this constraint before; not checked for typing in a text
 * <tr><td>a pattern or a minimum length above 1 on a text
 * <td>fails the start; with other groups or several validators, it is logged and rejects typing
 * <td>is skipped, with a warning at the start
 * <tr><td>a text that is already too long<td>must be shortened in one edit<td>can be shortened key by key
 * </table>
 *
 * <p>An old row can violate several constraints, and Hibernate saves none of it until all are met. So a form keeps each
 * corrected value in its control, marks what is still invalid, and sends these values again with the next edit of the
 * row. Escape drops such a value.
 *
 * <p>Messages come from your {@code MessageSource}, in the locale of the token, or else in that of the JVM. An instance
 * accepts 1,000 different language tags. Of further ones, it uses only a language of ISO 639-1.
 *
 * <h2>Refreshes</h2>
 *
 * <p>Once a second, each instance reads the mapped columns of the open documents that it owns. For up to 500 documents
 * of one link and tenant, that takes one query for each table, including those of sets and the link's own. These
 * queries share a {@code REPEATABLE READ} transaction.
 *
 * <p>Each token, and {@code prepare}, reads the rows in the same way, and compares them with the document. The instance
 * reads a document that it has not loaded from the service's storage. A refresh follows only if a value or a mark of
 * the link differs, a part is missing, or the schema needs an upgrade or a rebuild. If the document is edited during a
 * refresh, the refresh is repeated. After three attempts, edits of texts wait for it.
 *
 * <p>When a read fails for a transient cause, such as a lost connection or the time limit, an outage begins, and the
 * link logs one warning with that cause. When a read of the tenant that has failed last succeeds, it logs one line at
 * the level {@code INFO}. A minute after the last failure, a read of any tenant is enough. In between, its messages
 * about single documents have the level {@code DEBUG}, and the health names them. Your pool and Hibernate log their own
 * failures.
 *
 * <p>After a change of the record, each instance logs each difference from a stored schema once, and warns of the first
 * locked document that has it. It also warns once of each field or text that it has removed, and of each text with
 * content that stays although the type lacks it.
 *
 * <h2>Restores</h2>
 *
 * <ul>
 * <li><b>Previews.</b> A preview runs no hook, so it cannot know a total that your hooks compute. If it has changes,
 * its {@code recalculated} therefore lists each read-only column, list and text, and {@code thalweg-history} says that
 * these may be recalculated. It does not show what a hook writes into other columns. The result of the restore
 * describes the table after your hooks.
 * <li><b>Wider types.</b> A number is restored to a {@code BigDecimal} or a {@code String}, and a {@code LocalDate} to
 * a {@code LocalDateTime}, if your migration has left the value of that field equal. The history since the version must
 * show that. For a row that had no value or zero then, the other rows of its list decide.
 * <li><b>Renamed fields.</b> Without {@code @StoredKey}, a renamed field is a removed and a new one. {@code omitted}
 * names neither if they have the same value.
 * <li><b>Rolling deployments.</b> A field, a list or a text counts as not linked from the moment when a release that
 * lacks it refreshes the document, until the first refresh after the deployment.
 * <li><b>Versions from before a document recorded what is linked.</b> A text that was empty is emptied only if no
 * refresh has edited it since. A field or text that such a version has only kept for another release counts as linked,
 * and the preview shows its old value.
 * <li><b>Deleted rows.</b> For read-only values, the link loads one earlier state for each edit that has deleted such
 * rows, and all these loads must fit into the time limit of a write. Keys, versions, discriminators, the tenant and
 * audited attributes do not count as lost with a row. Nor does anything of an entity with {@code @SoftDelete} or
 * {@code @SQLDelete}, whose former row stays in the table.
 * </ul>
 */
@NullMarked
package dev.thalweg.spring;

import org.jspecify.annotations.NullMarked;
