package dev.thalweg.testkit;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All subjects of scripts: each structure, and {@code mixed}, a document with all structures. */
public final class Subjects {
    private static final List<Subject> ALL = list();

    private Subjects() {}

    /** Returns all subjects. */
    public static List<Subject> all() {
        return ALL;
    }

    /** Returns the subject with a name, or null when there is none. */
    public static @Nullable Subject find(String name) {
        for (Subject subject : ALL) {
            if (subject.name().equals(name)) {
                return subject;
            }
        }
        StructureModel<?> variant = Models.find(name);
        return variant == null ? null : new Structure(variant);
    }

    /** Returns the names of all subjects, separated by commas. */
    public static String names() {
        return Models.names() + ", " + MixedDocuments.NAME;
    }

    private static List<Subject> list() {
        List<Subject> subjects = new ArrayList<>();
        for (StructureModel<?> model : Models.all()) {
            subjects.add(new Structure(model));
        }
        subjects.add(new MixedDocuments());
        return List.copyOf(subjects);
    }

    private record Structure(StructureModel<?> model) implements Subject {
        @Override
        public String name() {
            return model.name();
        }

        @Override
        public RandomRunner.Run generate(int seed) {
            return RandomRunner.generate(model, seed);
        }

        @Override
        public RandomRunner.Run play(Script script) {
            return RandomRunner.play(model, script);
        }
    }
}
