package net.example.orders;

import lombok.Value;

@Value
public class Address {
    String street;
    String city;
}
