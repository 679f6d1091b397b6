package dev.thalweg.spring.internal.rows.jpa;

import jakarta.persistence.EntityManagerFactory;
import java.sql.ResultSetMetaData;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.Immutable;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.BasicValuedModelPart;
import org.hibernate.metamodel.mapping.EmbeddableValuedModelPart;
import org.hibernate.metamodel.mapping.ManagedMappingType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.ResultSetExtractor;

/** The columns of one entity that an edit can write, and the harm that this does to some of them. */
final class WrittenColumns {
    private static final Set<Class<?>> WHOLE_NUMBERS = Set.of(Short.class, Integer.class, Long.class);
    private static final Set<Integer> FLOATING = Set.of(Types.REAL, Types.FLOAT, Types.DOUBLE);

    private record Column(String path, BasicValuedModelPart part) {}

    private final EntityMapping mapping;
    private final SessionFactoryImplementor factory;
    private final Class<?> entity;
    private final boolean writesAll;
    private final List<Column> columns = new ArrayList<>();

    WrittenColumns(EntityMapping mapping, EntityManagerFactory entities) {
        this.mapping = mapping;
        factory = entities.unwrap(SessionFactoryImplementor.class);
        entity = mapping.entity.type().getJavaType();
        writesAll = !entity.isAnnotationPresent(DynamicUpdate.class);
        if (!mapping.table.readOnly && !entity.isAnnotationPresent(Immutable.class)) {
            collect(factory.getMappingMetamodel().getEntityDescriptor(entity), "");
        }
    }

    private void collect(ManagedMappingType type, String outer) {
        type.forEachAttributeMapping(attribute -> {
            String path = outer + attribute.getAttributeName();
            if (attribute instanceof EmbeddableValuedModelPart embedded) {
                collect(embedded.getEmbeddableTypeDescriptor(), path + ".");
            } else if (attribute instanceof BasicValuedModelPart part && part.isUpdateable() && !part.isFormula()
                    && (writesAll || mapping.isLinked(path))) {
                columns.add(new Column(path, part));
            }
        });
    }

    /** Warns of the large objects of PostgreSQL, which an update does not delete. */
    List<String> largeObjects() {
        return !(factory.getJdbcServices().getDialect() instanceof PostgreSQLDialect) ? List.of()
                : columns.stream().filter(column -> column.part.getJdbcMapping().getJdbcType().isLob())
                        .map(column -> nameOf(column) + " is a @Lob, so each edit that writes it leaves a large object"
                                + " behind in PostgreSQL. Use a column of the type text or bytea, without @Lob")
                        .toList();
    }

    /** Warns of whole numbers whose columns have decimal places, as after a roll-back. Makes queries. */
    List<String> roundedNumbers(JdbcTemplate jdbc) {
        return columns.stream().filter(column -> writesAll && column.part.getJdbcMapping().getValueConverter() == null
                && WHOLE_NUMBERS.contains(column.part.getJavaType().getJavaTypeClass()) && hasFraction(column, jdbc))
                .map(column -> nameOf(column) + " is a whole number, but its column has decimal places. So any edit of"
                        + " a row rounds a stored 7.50. Give it the type of its column, or its entity @DynamicUpdate")
                .toList();
    }

    private static boolean hasFraction(Column column, JdbcTemplate jdbc) {
        return Objects.requireNonNull(jdbc.query("select " + column.part.getSelectionExpression() + " from "
                + column.part.getContainingTableExpression() + " where 1 = 0", (ResultSetExtractor<Boolean>) rows -> {
                    ResultSetMetaData type = rows.getMetaData();
                    return type.getScale(1) > 0 || FLOATING.contains(type.getColumnType(1));
                }));
    }

    private String nameOf(Column column) {
        return "The attribute " + column.path + " of the linked entity " + entity.getName();
    }
}
