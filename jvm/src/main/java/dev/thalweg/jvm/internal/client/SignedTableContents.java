package dev.thalweg.jvm.internal.client;

import dev.thalweg.byzantine.SignedItem;
import dev.thalweg.eventgraph.UndoManager;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.Tables;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.jvm.signing.JvmSignatures;
import dev.thalweg.jvm.signing.JvmSigner;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.sync.internal.Replica;
import dev.thalweg.sync.internal.SignedContents;
import dev.thalweg.sync.internal.SigningSuite;
import dev.thalweg.sync.internal.TableEditor;
import dev.thalweg.sync.internal.VerifiedReplica;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Signed tables. Their edits become events only when they are signed, in a later turn. */
final class SignedTableContents implements LocalContents<Tables, List<SignedItem>> {
    private static final System.Logger LOG = SafeLog.of(ThalwegClient.class);

    private final VerifiedReplica replica;
    private final TableEditor editor;
    private final Tables tables;

    /** Creates empty tables with a new key that writes for an author. */
    SignedTableContents(String name, JvmSigner author, Timers timers) {
        CompletableFuture<SigningSuite> delegated = new CompletableFuture<>();
        new SigningSuite(author, JvmSignatures.VERIFIER, JvmSignatures.HASHING).delegate(JvmSigner.generate(), name,
                new Outcome<>() {
                    @Override
                    public void succeeded(SigningSuite suite) {
                        delegated.complete(suite);
                    }

                    @Override
                    public void failed(Failure failure) {
                        throw new ServiceException(failure);
                    }
                });
        // The signer is synchronous.
        SigningSuite suite = delegated.join();
        SignedContents.OfTables contents = new SignedContents.OfTables(suite.agent());
        replica = new VerifiedReplica(name, suite, contents, timers);
        replica.alerted = alert -> LOG.log(System.Logger.Level.WARNING, "Signed document {0}, entry {1} of {2}: {3}",
                name, alert.digest(), alert.author(), alert.detail());
        editor = contents.editor();
        tables = new OpenTables(editor, replica::author);
    }

    @Override
    public Replica<List<SignedItem>> replica() {
        return replica;
    }

    @Override
    public Tables value() {
        return tables;
    }

    @Override
    public void attach(Runnable requireThread, BooleanSupplier allowsEdits, Runnable edited) {
        editor.edited = replica::edited;
        editor.check = () -> {
            requireThread.run();
            if (!allowsEdits.getAsBoolean()) {
                throw new IllegalStateException("read-only access: the token of this client does not allow edits");
            }
            replica.requireEdits();
        };
        replica.added = edited;
    }

    /* The replica has reported it, after verifying it. */
    @Override
    public void merged(List<SignedItem> change) {}

    @Override
    public UndoManager<?> steps() {
        return editor.steps();
    }

    @Override
    public void stopCapturing() {
        editor.stopCapturing();
    }

    @Override
    public boolean canRevert(boolean redo) {
        return redo ? editor.canRedo() : editor.canUndo();
    }

    @Override
    public Runnable savepoint() {
        return editor.savepoint();
    }

    @Override
    public boolean revert(boolean redo) {
        return redo ? editor.redo() : editor.undo();
    }
}
