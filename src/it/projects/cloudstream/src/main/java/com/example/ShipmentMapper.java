package com.example;

import com.example.Order.Status;
import dev.wirecord.type.OpenEnum;
import org.mapstruct.Mapper;
import org.mapstruct.Mapping;

@Mapper(componentModel = "spring")
public interface ShipmentMapper {

    ShipmentDto toDto(Shipment shipment);

    @Mapping(target = "unknown", expression = "java(dev.wirecord.type.TaggedFields.EMPTY)")
    Shipment toEvent(ShipmentDto dto);

    default OpenEnum<Status> open(Status status) {
        return status == null ? null : OpenEnum.of(status);
    }

    default Status known(OpenEnum<Status> status) {
        return status == null ? null : status.constant().orElseThrow();
    }
}
