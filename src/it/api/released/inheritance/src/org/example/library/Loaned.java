package org.example.library;

import dev.wirecord.annotation.KafkaEvent;
import dev.wirecord.annotation.KafkaField;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** An event without a declared constructor, whose fields are not in the order of their names. */
@KafkaEvent(versions = "1-2")
public class Loaned extends BaseEvent {
    List<String> titles = new ArrayList<>();
    Member member;
    Map<String, Integer> renewals;

    @KafkaField(tag = 1)
    Integer days;

    @KafkaField(versions = "2+")
    BigDecimal deposit;

    transient int retries;

    @Override
    List<Object> ownValues() {
        return Arrays.asList(titles, member, renewals, days, deposit);
    }

    /** An immutable part with two constructor parameters of one type. */
    public static final class Member {
        private final String surname;
        private final String forename;

        public Member(String surname, String forename) {
            this.surname = surname;
            this.forename = forename;
        }

        public String surname() {
            return surname;
        }

        public String forename() {
            return forename;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Member member
                    && Objects.equals(surname, member.surname)
                    && Objects.equals(forename, member.forename);
        }

        @Override
        public int hashCode() {
            return Objects.hash(surname, forename);
        }

        @Override
        public String toString() {
            return forename + " " + surname;
        }
    }
}
