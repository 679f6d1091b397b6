package dev.thalweg.dds.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatrixSummaryTest {
    private static final String CELLS = "[[[[[[null,null,null,'top',null,null,null,null,null,'bottom']]]]],[null],-1]";

    private static SummaryNode.Tree axis(String first, String second) {
        String header = "{'version':'1','segments':[" + first + "],'headerMetadata':{'minSequenceNumber':3,"
                + "'sequenceNumber':8,'orderedChunkMetadata':[{'id':'header'},{'id':'body_0'}],'totalSegmentCount':2}}";
        return new SummaryBuilder().text("handleTable", "[3,0,0]")
                .put("segments", new SummaryBuilder().text("header", header.replace('\'', '"'))
                        .text("body_0", ("{'version':'1','segments':[" + second + "]}").replace('\'', '"')).build())
                .build();
    }

    private static SharedMatrix load(String lastRows, String cells) throws ProtocolException {
        return SharedMatrix.TYPE.load("table", "reader", new SummaryBuilder().put("rows", axis("[1,1]", lastRows))
                .put("cols", axis("[10000,-2147483648]", "[1,1]")).text("cells", cells.replace('\'', '"')).build());
    }

    @Test
    void readsAllChunksAndWritesOne() throws Exception {
        SharedMatrix matrix = load("{'json':[1,2],'seq':8,'client':'other'}", CELLS);
        assertThat(matrix.snapshot().toJson()).isEqualTo("""
                {"rowCount":2,"colCount":10001,"cells":[[0,10000,"top"],[1,10000,"bottom"]]}""");
        SummaryNode.Tree written = ChannelDriver.of(matrix).summarize();
        assertThat(written.tree("cols").tree("segments").text("body_0")).isNull();
        assertThat(written.tree("rows").tree("segments").text("header")).contains("\"seq\":8,\"client\":\"other\"");
        assertThat(SharedMatrix.TYPE.load("table", "reader", written).snapshot()).isEqualTo(matrix.snapshot());
    }

    @Test
    void keepsCellsWhoseHandlesNeedMoreThanSixteenBits() throws Exception {
        SharedMatrix matrix = SharedMatrix.TYPE.create("table", "writer");
        matrix.insertRows(0, 70_000);
        matrix.insertCols(0, 3);
        for (int row = 0; row < 70_000; row++) {
            matrix.setCell(row, row % 3, JsonValue.of(row));
        }
        assertThat(SharedMatrix.TYPE.load("table", "reader", ChannelDriver.of(matrix).summarize()).snapshot())
                .isEqualTo(matrix.snapshot());
    }

    @Test
    void readsEveryKindOfValue() throws Exception {
        SharedMatrix matrix = load("[1,2]",
                "[ [[[[ [0,1,{'a':2}, -2.5 ,null,null,null,null,null,7e1]]]]],[null],null,7]");
        assertThat(matrix.snapshot().toJson()).contains("[[0,10000,-2.5],[1,10000,70]]");
    }

    @Test
    void refusesAnArrayOfTooManyCells() {
        assertThatThrownBy(() -> load("[1,2]", "[[[[[[" + "1,".repeat(299) + "1]]]]]]"))
                .isInstanceOf(ProtocolException.class).hasMessageContaining("300 elements, the limit is 256");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            [2000000000,1]           | [[null]] | a handle
            [2147483647,-2147483648] | [[null]] | the limit is 2147483646
            7                        | [[null]] | a segment
            [1,2],[1,-2147483648]    | [[null]] | 3 of 2 segments
            [1,2]                    | []       | no values
            [1,2]                    | [[[5]]]  | the cells
            [1,2]                    | {}       | cells must be an array, was object
            [1,2]                    | [null]   | must be an array, was null
            [1,2]                    | [[null]]] | the end of the text
            [1,2]                    | [[[[[[1, | a digit
            [1,2]                    | [[[nul]]] | a value
            [1,2]                    | [[null],[1e999]] | out of range
            [1,2]                    | [[null],[null],-2] | the switch of the policy
            [1,2]                    | [[null],[null],4,7] | the cells
            [1,2]                    | [[null],[null],4,[[[[[7]]]]]] | the last write
            """)
    void refusesDamage(String lastRows, String cells, String message) {
        assertThatThrownBy(() -> load(lastRows, cells)).isInstanceOf(ProtocolException.class)
                .hasMessageContaining(message);
    }
}
