package dev.thalweg.testkit;

import dev.thalweg.dds.ormap.OrMapMode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The models of all structures. */
public final class Models {
    private static final List<StructureModel<?>> ALL = List.of(new MapModel(), new CounterModel(),
            new DirectoryModel(), new CellModel(), new RegisterCollectionModel(), new OrderedCollectionModel(),
            new TaskManagerModel(), new PactMapModel(), new PnCounterModel(), new GCounterModel(), new GSetModel(),
            new TwoPhaseSetModel(), new OrSetModel(), new OrMapModel(OrMapMode.TALLY),
            new OrMapModel(OrMapMode.REGISTER), new ClaimsModel(), new StringModel(), new MatrixModel());

    private Models() {}

    /** Returns all models. */
    public static List<StructureModel<?>> all() {
        return ALL;
    }

    /** Returns the model of a structure, or null when there is none with that name. */
    public static @Nullable StructureModel<?> find(String name) {
        for (List<StructureModel<?>> models : List.of(ALL, StringModel.VARIANTS,
                List.<StructureModel<?>>of(MatrixModel.POLICIES))) {
            for (StructureModel<?> model : models) {
                if (model.name().equals(name)) {
                    return model;
                }
            }
        }
        return null;
    }

    /** Returns the names of all models, separated by commas. */
    public static String names() {
        StringBuilder names = new StringBuilder();
        for (StructureModel<?> model : ALL) {
            names.append(names.isEmpty() ? "" : ", ").append(model.name());
        }
        return names.toString();
    }
}
