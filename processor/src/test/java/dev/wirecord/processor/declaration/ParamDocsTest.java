package dev.wirecord.processor.declaration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParamDocsTest {

    private static ParamDocs parse(String comment) {
        Map<String, Object> constants = Map.of("#MAX", 500, "Topics#RIDES", "ri\0des");
        return ParamDocs.parse(comment, reference -> Optional.ofNullable(constants.get(reference)));
    }

    @Test
    void withoutACommentEverythingIsEmpty() {
        ParamDocs docs = parse(null);
        assertEquals("", docs.description());
        assertEquals("", docs.param("groupId"));
    }

    @Test
    void aDescriptionKeepsItsLinesAndParamsAreOneEach() {
        ParamDocs docs = parse("""
                 Asks for the quota
                 of a group.

                 <p>Since then.

                 @param groupId the group,
                     or null
                 @param empty
                 @param timeoutMs how long
                 @see Other
                """);
        assertEquals("Asks for the quota\nof a group.\n\nSince then.", docs.description());
        assertEquals("the group, or null", docs.param("groupId"));
        assertEquals("how long", docs.param("timeoutMs"));
        assertEquals("", docs.param("empty"));
        assertEquals("", docs.param("other"));
    }

    @Test
    void anAtSignInCodeBeginsNoTag() {
        ParamDocs docs = parse("""
                 Used as in

                 <pre>{@code
                 @KafkaMessage(type = DATA)
                 record X(@KafkaField(tag = 0) int id) { {} }
                 }</pre>

                 and so on.
                 @param id {@code
                 @Tag}
                """);
        assertEquals(
                "Used as in\n\n@KafkaMessage(type = DATA)\nrecord X(@KafkaField(tag = 0) int id) { {} }\n\nand so on.",
                docs.description());
        assertEquals("@Tag", docs.param("id"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    the {@code groupId}                     | the groupId
                    the {@literal <group>}                  | the <group>
                    the {@link Group}                       | the Group
                    the {@link Group#id() id of the group}  | the id of the group
                    the {@linkplain Group group}s           | the groups
                    see {@link #rideId()}.                  | see rideId().
                    {@link Stop#name}                       | Stop.name
                    {@link java.util.Map.Entry}             | Map.Entry
                    {@link java.base/java.util.List#size()} | List.size()
                    {@link java.util}                       | java.util
                    {@link #move(int, java.time.Instant)}   | move(int, Instant)
                    {@link #move(int, int) the {@code x}}   | the x
                    at most {@value #MAX}                   | at most 500
                    on {@value Topics#RIDES}                | on "ri des"
                    {@value Imported#MAX}                   | Imported.MAX
                    {@summary An {@code id}.} More          | An id. More
                    {@return the {@link #id()}}             | Returns the id().
                    an {@index "in sync" replicas} set      | an in sync set
                    the {@index ISR in-sync replicas}       | the ISR
                    {@systemProperty user.dir}              | user.dir
                    {@snippet id="a:b" : f(x ? 1 : 2);}     | f(x ? 1 : 2);
                    {@inheritDoc} more                      | more
                    <a href="{@docRoot}/a.html">docs</a>.   | docs.
                    in <b>euros</b>, un<i>taxed</i>         | in euros, untaxed
                    <b>the</b> group<br>                    | the group
                    a &lt; b &amp;&amp; c &gt; d            | a < b && c > d
                    &#64;home &#123;in braces}              | @home {in braces}
                    a {@code Map<K, {V}>} of them           | a Map<K, {V}> of them
                    when a < b                              | when a < b
                    &amp;lt; stays                          | &lt; stays
                    """)
    void markupGivesWhatItShows(String javadoc, String text) {
        assertEquals(text, parse("@param x " + javadoc).param("x"));
    }

    @Test
    void paragraphsAndListItemsStayApart() {
        ParamDocs docs = parse("""
                 Places an order.<p>It is either:
                 <ul>
                   <li>{@code PAID}, with
                       a receipt</li>
                   <LI class="x"><p>open</li><li>void
                 </ul>
                 Retry it.<br/>Once.
                """);
        assertEquals(
                "Places an order.\n\nIt is either:\n\n- PAID, with\na receipt\n- open\n- void\n\nRetry it.\n\nOnce.",
                docs.description());
    }
}
