package com.example;

import lombok.Data;

@Data
public class ShipmentDto {
    private Order.Status status;
}
