package org.example.orders;

import org.mapstruct.Mapper;
import org.mapstruct.Mapping;

@Mapper
public interface OrderMapper {
    @Mapping(target = "method", constant = "card")
    OrderPaid paid(OrderPlaced order);
}
