package dev.thalweg.dds.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowCellsTest {
    @ParameterizedTest
    @ValueSource(ints = {3, 70, 700})
    void behavesLikeAMap(int width) {
        Random random = new Random(width);
        RowCells cells = new RowCells();
        Map<Integer, Object> expected = new HashMap<>();
        for (int i = 0; i < 8_000; i++) {
            int index = i < width ? i : random.nextInt(width);
            Object element = switch (i < width ? 0 : random.nextInt(5)) {
                case 0, 1 -> JsonValue.of(random.nextDouble());
                case 2 -> JsonValue.of("text " + i);
                case 3 -> new Cell();
                default -> null;
            };
            Object old = element == null ? expected.remove(index) : expected.put(index, element);
            assertThat(cells.set(index, element)).isEqualTo(old != null);
            assertThat(cells.get(index)).isEqualTo(element);
        }
        Map<Integer, Object> visited = new HashMap<>();
        cells.forEach((index, element) -> assertThat(visited.put(index, element)).isNull());
        assertThat(visited).isEqualTo(expected);
    }
}
