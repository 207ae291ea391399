package dev.wirecord.explorer.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class FindCommandTest {

    @Test
    void saysWhereThingsAre() {
        assertEquals("""
                KIND   NAME
                field  DescribeLogDirsResponse  results[].topics[].partitions[].isFutureKey: bool, v1-5
                """, Run.of("find", "future", "key").expect(0).out());
        assertEquals(
                "api",
                Run.of("find", "--json", "Delete", "groups")
                        .expect(0)
                        .json()
                        .at("/0/kind")
                        .textValue());
    }

    @Test
    void nothingFoundIsAnError() {
        assertEquals(
                "wirecord: no name contains \"no such\"\n",
                Run.of("find", "no", "such").expect(1).err());
        assertEquals(
                "wirecord: no name contains \"?\"\n",
                Run.of("find", "?").expect(1).err());
    }
}
