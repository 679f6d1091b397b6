package dev.thalweg.embedded.internal;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds values that are valid, but probably mean something else than their author intended. */
public final class DoubtfulSettings {
    private static final System.Logger LOG = SafeLog.of(DoubtfulSettings.class);
    /* Durations ignore the case of their units, but ISO 8601 and backup programs write months like this. */
    private static final Pattern MONTHS = Pattern.compile("\\s*\\+?([\\d.,]+)\\h*M\\s*");
    private static final Pattern UNEXPANDED = Pattern.compile("(?:^|(?<=[/\\\\]))~(?=$|[/\\\\])|\\$\\{[^}]*}");

    private DoubtfulSettings() {}

    /**
     * Throws an {@link IllegalArgumentException} if the age at which data is deleted could mean minutes or months.
     *
     * @param text the value as it was written
     */
    public static void requireUnambiguous(String name, String text) {
        Matcher months = MONTHS.matcher(text);
        if (months.matches()) {
            String number = months.group(1);
            throw new IllegalArgumentException(name + " is " + number + "M, which can mean " + number + " minutes or "
                    + number + " months. Write " + number + "m for minutes, or a number of days such as 90d");
        }
    }

    /** Throws an {@link IllegalArgumentException} if a folder would be created with what a shell should have replaced. */
    public static void requireExpanded(Path folder) {
        String name = folder.toString();
        if ((name.startsWith("~") || name.startsWith("$")) && !Files.exists(folder)) {
            throw new IllegalArgumentException("The folder " + name + " begins with " + name.charAt(0)
                    + ", which only a shell replaces, so it would be created as " + folder.toAbsolutePath()
                    + ". Write its full path. If you mean that folder, write ./ before its name.");
        }
    }

    /** Warns if a service with one tenant has documents, but none of that tenant. */
    public static void checkTenant(String tenant, ManagedStore store) throws StoreException {
        if (store.documents(new DocumentKey(tenant, ""), 1).stream().noneMatch(key -> key.tenantId().equals(tenant))) {
            store.documents(null, 1).forEach(other -> LOG.log(System.Logger.Level.WARNING, "The tenant is '" + tenant
                    + "', but the stored documents belong to others, such as '" + other.tenantId()
                    + "'. They are hidden,"
                    + " with their comments and history. To get them back, set the tenant (thalweg.tenant) to that name."));
        }
    }

    /** Warns if a database has no documents, while a service has used a folder. */
    public static void checkMove(Path folder, ManagedStore database) throws StoreException {
        if (Files.exists(folder.resolve(DataFolder.DOCUMENTS)) && database.documents(null, 1).isEmpty()) {
            LOG.log(System.Logger.Level.WARNING, "The database has no service documents, but " + folder.toAbsolutePath()
                    + " has the data of a service, which is not used. To keep its documents, comments and history, stop"
                    + " this service and run: java -jar thalweg-service.jar copy " + folder + " DATABASE_URL");
        }
    }

    /** Warns if a path contains {@code ~} or a variable, which only a shell would have replaced. */
    public static void checkPath(Path path) {
        Matcher literal = UNEXPANDED.matcher(path.toString());
        if (literal.find()) {
            LOG.log(System.Logger.Level.WARNING, "The path " + path + " contains " + literal.group()
                    + ", which is not replaced. It stands for " + path.toAbsolutePath().normalize() + ".");
        }
    }
}
