package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaValue record Pair(int left, int right) {}
  //^ [ValueShape] @KafkaValue record Pair must have one component, but has 2. Remove @KafkaValue to encode it as a struct.

    @KafkaValue record Id<T>(long value) {}
  //^ [ValueShape] @KafkaValue record Id is generic. Remove its type parameters.

    @KafkaValue @KafkaStruct record Both(int value) {}
  //^ [ValueShape] @KafkaValue record Both also has @KafkaStruct, which makes it a struct. Remove @KafkaValue.

    @KafkaValue record Port(@KafkaField(type = WireType.UINT16) int value) {}
    //                      ^ [ValueShape] @KafkaValue record Port has no field of its own. Move `type` to the fields of type Port.
}
