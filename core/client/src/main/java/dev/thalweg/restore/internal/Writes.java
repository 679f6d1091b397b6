package dev.thalweg.restore.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The writes to one field, format or place, from which a revert learns whether a later change has set it. A later write no
 * longer counts if its user, a restore or a revert has given the place the value before it.
 *
 * @param <T> what a revert needs to bring back the value before a write
 */
final class Writes<T> {
    /** What a write means for the revert. */
    enum Role {
        /** It is to be reverted. */
        CHOSEN,
        /** It is in a row whose insertion or removal is to be reverted. */
        IMPLIED,
        /** A link has computed it. It is nobody's work. */
        DERIVED,
        /** Any other. */
        LATER
    }

    /** @param before is compared with other values; null for none */
    record Write<T>(Work work, Role role, @Nullable Object before, @Nullable T former) {}

    /* Oldest first. Adjacent later writes of one user are one. */
    private final List<Write<T>> writes = new ArrayList<>(1);
    private @Nullable Object latest;

    void add(Work work, Role role, @Nullable Object before, @Nullable Object after, @Nullable T former) {
        latest = after;
        if (role == Role.LATER) {
            addLater(work, before, after);
        } else if (role != Role.DERIVED) {
            writes.add(new Write<>(work, role, before, former));
        }
    }

    private void addLater(Work work, @Nullable Object before, @Nullable Object after) {
        int last = writes.size() - 1;
        Work previous = later();
        boolean continues = previous != null && previous.userId().equals(work.userId());
        int first = work.edit().restores() ? 0 : continues ? last : last + 1;
        for (int i = last; i >= first && writes.get(i).role == Role.LATER; i--) {
            if (Objects.equals(writes.get(i).before, after)) {
                writes.subList(i, last + 1).clear();
                return;
            }
        }
        if (continues) {
            writes.set(last, new Write<>(work, Role.LATER, writes.get(last).before, null));
        } else {
            writes.add(new Write<>(work, Role.LATER, before, null));
        }
    }

    /** Returns the later change that has set the present value, or null. */
    @Nullable
    Work later() {
        Write<T> last = writes.isEmpty() ? null : writes.get(writes.size() - 1);
        return last != null && last.role == Role.LATER ? last.work : null;
    }

    /** Returns the value before the later changes. */
    @Nullable
    Object beforeLater() {
        Object before = latest;
        for (int i = writes.size() - 1; i >= 0 && writes.get(i).role == Role.LATER; i--) {
            before = writes.get(i).before;
        }
        return before;
    }

    /** Returns the write whose former value returns, or null if the value stays. */
    @Nullable
    Write<T> reverted() {
        Write<T> first = null;
        for (int i = writes.size() - 1; i >= 0 && writes.get(i).role != Role.LATER; i--) {
            first = writes.get(i).role == Role.CHOSEN ? writes.get(i) : first;
        }
        return first == null || Objects.equals(first.before, latest) ? null : first;
    }

    /** Returns the later change because of which the value before the first chosen write does not return, or null. */
    @Nullable
    Work obstacle() {
        Write<T> first = null;
        Work obstacle = null;
        for (Write<T> write : writes) {
            first = first == null && write.role == Role.CHOSEN ? write : first;
            obstacle = first != null && write.role == Role.LATER ? write.work : obstacle;
        }
        Write<T> reverted = reverted();
        return first == null || Objects.equals(first.before, reverted == null ? latest : reverted.before) ? null
                : obstacle;
    }
}
