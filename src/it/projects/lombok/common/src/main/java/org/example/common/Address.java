package org.example.common;

import lombok.AllArgsConstructor;
import lombok.Builder;
import lombok.Value;
import lombok.extern.jackson.Jacksonized;

/** Its fields look accessible and assignable until Lombok has run. */
@Value
@Builder
@AllArgsConstructor
@Jacksonized
public class Address {
    String street;
    String city;
}
