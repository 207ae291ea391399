package org.example;

import dev.wirecord.annotation.*;

class Input {

    @KafkaValue static class Id {}
  //^ [MisplacedAnnotation] @KafkaValue applies only to a record with one component. Move it there, or remove it.

    @KafkaEnum interface Status {}
  //^ [MisplacedAnnotation] @KafkaEnum applies only to an enum. Move it there, or remove it.

    @KafkaCode(0) record Alone() {}
  //^ [MisplacedAnnotation] @KafkaCode applies only to an enum constant, or a case of a sealed interface or sealed abstract class. Move it there, or remove it.

    @KafkaUnknown int field;
  //^ [MisplacedAnnotation] @KafkaUnknown applies only to an enum constant, or a case of a sealed interface or sealed abstract class. Move it there, or remove it.

    interface Names {
        @KafkaRetired record Retired() {}
      //^ [MisplacedAnnotation] @KafkaRetired applies only to a record nested in the message or struct that had the fields. Move it there, or remove it.
    }
}
