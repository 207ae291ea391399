package dev.wirecord.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.wirecord.codec.KafkaRequest;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that descriptions contain what compiled programs depend on. */
class MembersTest {

    public record Join(String group, String member) implements KafkaRequest<String> {}

    public record SwappedJoin(String member, String group) implements KafkaRequest<String> {}

    public interface QuotaBuilder {
        QuotaBuilder values(int values);
    }

    @Test
    void swappingComponentsOfOneTypeChangesTheDescription() {
        assertNotEquals(Members.of(Join.class), Members.of(SwappedJoin.class));
        assertNotEquals(Members.ofGenerated(Join.class), Members.ofGenerated(SwappedJoin.class));
    }

    @Test
    void describesComponentsAndResponseTypeOfAGeneratedRequest() {
        assertEquals(
                Set.of(
                        "String group",
                        "String member",
                        "components(group, member)",
                        "implements codec.KafkaRequest<String>"),
                Members.ofGenerated(Join.class));
    }

    @Test
    void describesASetterThatIsNamedLikeAnEnumMethod() {
        assertEquals(Set.of("abstract this values(int)"), Members.ofGenerated(QuotaBuilder.class));
    }
}
