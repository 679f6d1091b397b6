package dev.thalweg.spring.internal.rows;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.internal.Declarations;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.Rows;
import dev.thalweg.spring.internal.rows.jpa.HookedEdit;
import dev.thalweg.spring.internal.rows.model.KeyEncoding;
import dev.thalweg.spring.internal.rows.text.TextFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;

/** What an application has declared about a link. Options are set only in a new {@link #copy}. */
public final class LinkDefinition {
    /** Where the rows come from. */
    public sealed interface Source {}

    /** A JPA entity. */
    public record Entity(Class<?> type) implements Source {}

    /** The application's own queries. */
    public record Custom<K, R>(Class<K> keys, Class<R> record, Rows<K, R> rows) implements Source {}

    /** The check of a writable reference. */
    public record Reference<E>(Class<E> entity, BiPredicate<? super E, Rows.Write<?>> check) {
        public boolean permits(Object target, Rows.Write<?> write) {
            return check.test(entity.cast(target), write);
        }
    }

    /** The application's code around each write. */
    public record Hook<E>(Class<E> entity, RowLink.Around<E> around) {
        public void write(Object root, Runnable edit, Rows.Write<?> write) {
            HookedEdit.passTo(checked -> around.write(entity.cast(root), checked, write), edit);
        }
    }

    /** The operations of a link whose application has started. The tenant is null if the caller has named none. */
    public interface Running {
        /** Creates or refreshes a document, and returns whether its row exists. */
        boolean prepare(@Nullable String tenantId, String documentId);

        /** Refreshes a document in the background, after the caller's transaction. */
        void refresh(@Nullable String tenantId, String documentId);

        /** Removes the fields that the record lacks, and empties some texts. Returns whether the document exists. */
        boolean removeUnlinked(@Nullable String tenantId, String documentId, List<String> texts);

        /** Does the same for all documents, and erases their history. Returns their number. */
        int eraseHistory(@Nullable String tenantId, List<String> texts);

        /** Deletes a document. */
        void delete(@Nullable String tenantId, String documentId);
    }

    /** The part in which pages keep comments. */
    private static final String COMMENTS = "comments";

    public final String prefix;
    public final DocumentType<?> type;
    public final Set<String> readOnly = new HashSet<>();
    public final Set<String> deletable = new HashSet<>();
    public final Set<String> ordered = new HashSet<>();
    public final Map<String, Reference<?>> references = new HashMap<>();
    public final Map<String, TextFormat> texts = new HashMap<>();
    public final Set<String> simplified = new HashSet<>();
    public final Set<String> plainText = new HashSet<>();
    public final Set<String> bypassed = new HashSet<>();
    public final List<Hook<?>> hooks = new ArrayList<>();
    public @Nullable Function<Authentication, Authentication> author;
    public boolean encodesKeys;
    public @Nullable String tenantAttribute;
    public @Nullable BiConsumer<String, Runnable> tenantScope;
    public final Class<?> record;
    public final Source source;
    private volatile @Nullable Running running;

    /** Creates a definition without options. */
    public LinkDefinition(String prefix, DocumentType<?> type, Class<?> record, Source source) {
        if (prefix.isEmpty()) {
            throw new IllegalArgumentException("the prefix of a link must not be empty");
        }
        this.prefix = prefix;
        this.type = Objects.requireNonNull(type, "type");
        this.record = Objects.requireNonNull(record, "record");
        this.source = source;
    }

    /** Returns a definition with the same options that is not running. */
    public LinkDefinition copy() {
        LinkDefinition copy = new LinkDefinition(prefix, type, record, source);
        copy.readOnly.addAll(readOnly);
        copy.deletable.addAll(deletable);
        copy.ordered.addAll(ordered);
        copy.references.putAll(references);
        copy.texts.putAll(texts);
        copy.simplified.addAll(simplified);
        copy.plainText.addAll(plainText);
        copy.bypassed.addAll(bypassed);
        copy.hooks.addAll(hooks);
        copy.author = author;
        copy.encodesKeys = encodesKeys;
        copy.tenantAttribute = tenantAttribute;
        copy.tenantScope = tenantScope;
        return copy;
    }

    /** Returns the id of a row's document, which need not be valid. */
    public String documentId(Object key) {
        return prefix + (encodesKeys ? KeyEncoding.encode(String.valueOf(key)) : key);
    }

    /** Returns the text of the key for which {@link #documentId} has this result, or null. */
    public @Nullable String key(String documentId) {
        if (!documentId.startsWith(prefix)) {
            return null;
        }
        String rest = documentId.substring(prefix.length());
        return encodesKeys ? KeyEncoding.decode(rest) : rest;
    }

    /** Returns whether the documents have a map for comments. */
    public boolean hasComments() {
        List<Declarations.Part> parts = Declarations.get().parts(type);
        return parts != null
                && parts.stream().anyMatch(part -> part.key().equals(COMMENTS) && part.type().equals(SharedMap.TYPE));
    }

    /** Returns the operations, or throws an {@link IllegalStateException} before the start. */
    public Running running() {
        Running started = running;
        if (started == null) {
            throw new IllegalStateException(
                    "the link '" + prefix + "' is not a bean, or its application has not started yet");
        }
        return started;
    }

    void started(Running operations) {
        running = operations;
    }

    /** Returns the settings of a link. */
    public static LinkDefinition of(Owner owner) {
        return owner.definition();
    }

    /** The superclass of {@code RowLink}. */
    public abstract static class Owner {
        protected abstract LinkDefinition definition();
    }
}
