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
    @ValueSource(ints = {1, 3, 70, 700, 1_100})
    void behavesLikeAMap(int width) {
        Random random = new Random(width);
        RowCells cells = new RowCells(() -> width);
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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsNumbersWhileColumnsAreAddedAndCleared(boolean fromTheEnd) {
        int[] width = {0};
        RowCells cells = new RowCells(() -> width[0]);
        while (width[0] < 1_100) {
            int index = width[0]++;
            assertThat(cells.set(index, JsonValue.of(index))).isFalse();
        }
        for (int i = 0; i < width[0]; i++) {
            int index = fromTheEnd ? width[0] - 1 - i : i;
            assertThat(cells.get(index)).isEqualTo(JsonValue.of(index));
            assertThat(cells.set(index, null)).isTrue();
            assertThat(cells.get(index)).isNull();
        }
    }
}
